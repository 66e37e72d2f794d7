// Package optional marks the checkers that apply without being chosen, and those among them whose rule not every system promises.
//
// Owns: that mark, the warning, and the rules that fencing tokens rise and that a release wakes no herd.
//
// Does not own: which checkers judge a run (scenarios), or the optional rules of the ready workloads (checkers/collections).
//
// May import: checkers, history, history/outcome, wire, history/warnings, and the index in history/held.
//
// Start reading at: Checker.
package optional
