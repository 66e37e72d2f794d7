// Package defaults has the values that scenario files, the command line and Go tests must agree on.
//
// Owns: the default times of a world, the kinds that each opt-in fault adds, the parts of a stop, and the effort of a hunt.
//
// Does not own: drawing faults (scenarios/faults/patterns), or hunting (hunt).
//
// May import: clock, sim/fault.
//
// Start reading at: Duration.
package defaults
