// Package recipes judges what recipes promise: locks, elections, queues, barriers and the rest.
//
// Owns: one rule for each property that a recipe may claim, each with a quotation and what
// threatens it; and the hazards that a run has met (hazards.go), so that a clean run says what
// it was clean under.
//
// Does not own: the evidence and how it is judged (checkers), what a recipe does (recipes), or
// which properties it claims (scenarios/catalogue).
//
// May import: checkers, history, history/outcome, clock, wire.
//
// Start reading at: Live, then rules.go.
package recipes
