// Package models checks a Jepsen history against a model of a data type, with the semantics of Knossos and of
// Jepsen's checkers.
//
// Owns: the models, their rules, and the choice of a model when the user names none. A history that a model
// understands only in part gets no verdict.
//
// Does not own: reading (jepsen), or the search for an order (linearize).
//
// May import: history/jepsen, checkers/internal/linearize, history/outcome.
//
// Start reading at: Check, then the table in models.go.
package models
