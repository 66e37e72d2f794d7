// Package deploy describes how the programs of a scenario file are brought up, and which of them faults may hit.
//
// Owns: the steps and the order of a start, the actions of operators, and the spared roles.
//
// Does not own: the syntax of the file (scenarios/spec), or running the steps (scenarios).
//
// May import: clock, history, history/outcome, sim/fault.
//
// Start reading at: System.
package deploy
