// Package verdict decides what results amount to: a pass, a failure, or neither. Every command takes its exit code from
// Decide, and so do JUnit reports, the pytest plugin and zootest.
//
// Each Result is decided by itself, and the verdict is the worst of them. So no scenario can hide the failure of another.
//
// Owns: Result, Status and its exit codes, the reasons for a verdict, the patterns that accept findings,
// and which faults count as never fired.
//
// Does not own: the verdict of one run (history/outcome), or counting runs (scenarios/campaign).
//
// May import: history, history/outcome, sim/fault.
//
// Start reading at: Decide.
package verdict
