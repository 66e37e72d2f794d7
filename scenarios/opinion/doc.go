// Package opinion is the former way to cross-check a run.
//
// Owns: forwarding functions, so that programs that use them keep working, and the tests of the cross-checks on
// the built-in recipes.
//
// Does not own: which checkers judge a run (scenarios.Scenario.CheckersFor).
//
// May import: scenarios, scenarios/catalogue, checkers, history and history/outcome.
//
// Start reading at: scenarios.CheckerSet.
package opinion
