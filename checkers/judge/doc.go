// Package judge decides what becomes of all that has gone wrong in a run.
//
// Checkers, guests and the libraries of test frameworks only report. Each occurrence of a violation, a failed assertion or an
// abnormal exit is one entry in the run's ledger. An entry stands as a finding, unless a row of the table covers its kind, its
// process and its time, on evidence from the history. Entries are grouped by signature only after that, so an excuse for one
// hides no other. A hunt then checks that each entry was reported, accepted or excused.
//
// Some rows need other runs as their evidence. Conclude returns those as questions, and rules again with the answers.
//
// Owns: the kinds of rules, both tables, the evidence for their rows, which doubts become findings, and the verdict of a run.
//
// Does not own: which checkers fit a system, and which faults are long or late (scenarios); the evidence about holders and
// waiters (checkers/internal/excuses); acceptances (checkers/verdict).
//
// May import: checkers, clock, history, wire, sim/fault, runchecks, checkers/verdict, history/warnings, and other packages of history and checkers.
//
// Start reading at: Decide and table, then Conclude and controls.
package judge
