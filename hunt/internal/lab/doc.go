// Package lab is the one door for all runs.
//
// A Runner applies the table of purposes to each trial. It alone reuses results, counts runs, charges budgets and refuses trials
// after a halt. The result of a trial is defined as its result in a new process, so the runner also makes the audits and the
// control runs that a result needs. The judge asks for the latter, and alone rules on what they show.
//
// Owns: that, and what the audits have learned of each scenario.
//
// Does not own: processes (hunt/worker), which trial comes next (hunt), or what becomes of a finding
// (checkers/judge).
//
// May import: trial, judge, warnings, scenarios and its parts. It has goroutines and reads the clock, but starts no process, so a test can
// script its Workers.
//
// Start reading at: Runner.Run, then followUps.
package lab
