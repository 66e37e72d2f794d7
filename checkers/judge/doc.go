// Package judge decides what becomes of all that has gone wrong in a run.
//
// Checkers, guests and the libraries of test frameworks only report. Each occurrence of a violation, a failed assertion or an
// abnormal exit is one entry in the run's ledger. An entry stands as a finding, unless a row of the table covers its kind, its
// process and its time, on evidence from the history. Entries are grouped by signature only after that, so an excuse for one
// hides no other. A hunt then checks that each entry was reported, accepted or excused.
//
// Owns: the kinds of rules, that table, the evidence for its rows, and which doubts become findings.
//
// Does not own: which checkers fit a system, and which faults are long or late (scenarios); the evidence about holders and
// waiters (checkers/internal/excuses); acceptances (checkers/verdict).
//
// May import: checkers, clock, history, wire, sim/fault, runchecks, checkers/verdict, history/warnings, and other packages of history and checkers.
//
// Start reading at: Decide, then table.
package judge
