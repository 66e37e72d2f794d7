// Package clues reduces the history of a failing run to what guides shrinking: when each fault was in effect, and when the
// evidence of each finding happened. A history is too large to leave its worker with every failure.
//
// Owns: reading those times, and which faults they make likely causes.
//
// Does not own: the plans that are tried (scenarios). A wrong clue costs a run, and never changes a verdict.
//
// May import: history, history/outcome, sim/fault, clock and sim/fault/caveats.
//
// Start reading at: Read.
package clues
