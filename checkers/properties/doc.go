// Package properties checks what users say about their own services: functions of the committed tree that must hold always or
// eventually, and the conditions and deadlines that programs state.
//
// A function is called again only after a transaction has changed something that its last call read. That is sound because
// it depends on the tree alone: with equal reads it takes the same path to the same result.
//
// Owns: the tree that those functions read, their evaluation, noticing one that keeps state, the clock of deadlines, when the system is healthy, and when a run has waited long enough.
//
// Does not own: the committed order (history/held), the waiting itself (scenarios/internal/runner), or the text
// of a pass (checkers/declared).
//
// May import: checkers, clock, history, history/outcome, wire, its package stack, and history/held and history/recorded.
//
// Start reading at: Set.
package properties
