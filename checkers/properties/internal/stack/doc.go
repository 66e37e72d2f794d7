// Package stack finds the user's lines in a property that panics.
//
// Owns: reading the Go stack, which the pure zone may not do.
//
// Does not own: the finding (checkers/properties).
//
// May import: history.
//
// Start reading at: OfUser.
package stack
