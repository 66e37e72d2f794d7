// Package checkers checks the history of a run against rules. Its folder has every rule, and the judge, which decides what
// becomes of a violation. Use New to write a checker with custom rules.
//
// Owns: the Checker interface; the rules, each with the guarantee that it quotes; and the built-in checkers:
// agreement, durability, liveness, effects, fenced-effects, belief, phantom, orphan, lock, and replies, which runs
// checkers/model in the committed order.
//
// Does not own: the history (history), the result types (history/outcome), or which checkers apply to a run
// (scenarios).
//
// May import: history, wire, clock, history/outcome, checkers/model, history/requests, and Porcupine.
//
// Start reading at: Checker, then Rules.
package checkers
