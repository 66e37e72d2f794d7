// Package progress checks that the service and its clients make progress whenever no fault prevents it, and not only at the
// end of a run.
//
// Owns: the times at which a fault can still be felt (Disturbances), the bounds that follow from a plan's settings (Bounds),
// and the rules of progress between faults.
//
// Does not own: progress after the last fault (checkers.Liveness), or what a recipe may wait for (checkers/recipes).
//
// May import: checkers, history, history/held, history/outcome, clock, wire.
//
// Start reading at: Bounds, then Checker.
package progress
