// Package optional marks the rules that a correct system need not keep. Breaking one is a warning, and a finding only in a
// test that asks for all checks.
//
// Owns: that mark, the warning, and the rules that fencing tokens rise and that a release wakes no herd.
//
// Does not own: which checkers judge a run (scenarios), or the optional rules of the ready workloads (checkers/collections).
//
// May import: checkers, history, history/outcome, wire, history/warnings, and the index in history/held.
//
// Start reading at: Checker.
package optional
