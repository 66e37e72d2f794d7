// Package planned carries the operations of a plan to a Go function that takes only its process.
//
// Owns: the names of operations that only such a program understands, and the table that it reads them from.
//
// Does not own: drawing them (zootest), or their type (workloads).
//
// May import: only the standard library.
//
// Start reading at: Prefix.
package planned
