// Package crosscheck takes a second look at a run of ZooKeeper's clients: whether the calls have an order, whether a client
// can notice a finding, and whether only a shrunken limit caused it.
//
// Owns: how the witness and the models are applied to a history, and their budget.
//
// Does not own: the witness and the models (checkers), or which runs get them (scenarios).
//
// May import: checkers and its parts, history, history/outcome, wire.
//
// Start reading at: Witness, then VisibilityIn.
package crosscheck
