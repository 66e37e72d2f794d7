// Package linear judges recorded histories as a black box: it knows no zxid and no server, only what
// clients were told, and asks whether one order explains it.
//
// Owns: objects as sequential programs (a model for each family of recipes, and for znodes, alone or by subtrees), the
// search for an order, which Porcupine does within a budget of steps, and a monitor for queues,
// on which that search would not end.
//
// Does not own: the evidence, and what a checker is (checkers); the direct rules of recipes
// (checkers/recipes), which find the same mistakes in another way.
//
// May import: checkers, history, wire, history/outcome, and Porcupine.
//
// Start reading at: New, then locks.go.
package linear
