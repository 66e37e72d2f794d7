// Package silence finds what programs have declared and then stopped doing, without breaking a rule for certain: a call that
// never returns, calls that cease after a failure, a return after an error, and a hold that starves its waiters. It also finds
// two holders that show only if nested acquires are counted.
//
// A correct program might do each of these, so they are suspects and not findings. Each needs evidence from the same run that
// more was due, and is dropped if the history shows a standby, a change of roles or the end of the work.
//
// Owns: that evidence, and how long a run waits for it.
//
// Does not own: what becomes of a suspect (checkers/judge), the waiting itself (scenarios/internal/runner), or the
// clock of deadlines (checkers/properties).
//
// May import: checkers, checkers/programs, clock, history, history/outcome, wire, and other packages of history and checkers.
//
// Start reading at: Suspects.
package silence
