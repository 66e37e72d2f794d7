// Package fieldtree copies the state that Go programs share, and compares the copies to tell an atomic change from a lost update.
// A change is an opaque function that may run only once, so its result is the only evidence of what it read.
//
// Owns: the copy, and the comparison.
//
// Does not own: when copies are taken (sim/guest), or the rule about lost updates (checkers).
//
// May import: only the standard library.
//
// Start reading at: Preserves.
package fieldtree
