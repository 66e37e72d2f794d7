// Package trial describes the runs that a hunt or a front end asks for, and their results. Both travel between processes.
//
// A trial is a plan, a purpose and the evidence to keep. One table says for each purpose in which process it runs, whether an
// earlier result may answer, whether a budget pays, and whether it may begin after the hunt has been told to stop.
//
// Owns: those types, that table, and the profile of a scenario.
//
// Does not own: applying the table (hunt/internal/lab), processes (hunt/worker), or which trial comes next
// (hunt).
//
// May import: scenarios, and the types of what a run gives. It does no I/O.
//
// Start reading at: Trial, then table.
package trial
