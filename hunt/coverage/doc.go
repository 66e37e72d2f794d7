// Package coverage says where a run has been: in which states of the ensemble, seen from far enough
// away that different runs can have been in the same.
//
// Owns: the abstraction of what servers report into states, and when a run first came to each; in which
// phase each fault met the ensemble.
//
// Does not own: what is made of that (hunt/search), or the marks of rare branches, which the
// servers count themselves (internal/lib/invariant).
//
// May import: history, clock, wire; sim/fault, to read clauses.
//
// Start reading at: Of.
package coverage
