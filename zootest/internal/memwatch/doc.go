// Package memwatch tells which variables from before a hunt the runs of a worker change: those that its programs capture, and the
// package variables of the user's module, with all that they point to.
//
// It finds that memory once, in a dump of the heap, and keeps a copy. Any later change must alter something that was reachable
// then, so a comparison with the copy suffices. Memory that a library's or the runtime's variables reach too is theirs, and is left
// out. Package variables are found by their symbols, so they need an ELF binary that is not stripped.
//
// Owns: the copy, the comparison, and resetting package variables.
//
// Does not own: what a change means for a test (zootest) or for a failure (checkers/judge).
//
// May import: history/outcome, internal/lib/sorting.
//
// Start reading at: Start.
package memwatch
