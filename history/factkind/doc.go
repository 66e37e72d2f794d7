// Package factkind has the kinds of history.Fact that only this module records and checks.
//
// Histories store their values, so a value never changes.
//
// Owns: those kinds, and which fields a fact of each kind has.
//
// Does not own: the kinds that users' own checkers name (history).
//
// May import: history.
//
// Start reading at: DeclaredArrived.
package factkind
