// Package usermodel checks a history against a porcupine.Model that a user has written.
//
// Owns: what a call of unknown outcome means to such a model, the budget of the search, the operation to blame, and the drawing.
//
// Does not own: the search (Porcupine), the built-in models (checkers/linear), or recording calls (zootest).
//
// May import: checkers, history and Porcupine.
//
// Start reading at: New, then search.go.
package usermodel
