// Package verdict decides what results amount to: a pass, a failure, or neither. Hunts, runs, merges, soaks and the
// check of saved plans take their exit codes from Decide, and JUnit reports their status. A Go test uses GoTest.Decide.
// Commands that answer another question, such as doctor, fsck, shrink and zoo, choose their exit codes themselves.
//
// Each Result is decided by itself, and the verdict is the worst of them. So no scenario can hide the failure of another.
//
// Owns: Result, Status and its exit codes, the reasons for a verdict, the patterns that accept findings,
// the gaps of a hunt, and which faults count as never fired.
//
// Does not own: the verdict of one run (history/outcome), or counting runs (hunt).
//
// May import: history, history/outcome, history/warnings, sim/fault.
//
// Start reading at: Decide.
package verdict
