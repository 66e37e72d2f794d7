// Package deploy describes how the programs of a scenario file are brought up, and which of them faults may hit.
//
// Owns: the steps and the order of a start, and the faults that are drawn for a system as a whole.
//
// Does not own: the syntax of the file (scenarios/spec), or running the steps (scenarios).
//
// May import: clock, history, history/outcome, sim/fault, internal/lib/rng.
//
// Start reading at: System.
package deploy
