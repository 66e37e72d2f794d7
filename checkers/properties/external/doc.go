// Package external checks properties of the tree that are written in another language. Their process, the checker, runs outside
// the simulation and keeps no tree: it asks over a pipe for each node that a function reads. So the tracking of reads, and
// the reports, are those of a property in Go. docs/reference/framework-protocol.md specifies the lines.
//
// Owns: the checker's process, its time limits, which files it reads, and the protocol.
//
// Does not own: when a function is called, or what its failure means (checkers/properties).
//
// May import: sim/host/abi, history, checkers/properties, recorded and wordline, and internal/lib/lifeline.
//
// Start reading at: Checker.
package external
