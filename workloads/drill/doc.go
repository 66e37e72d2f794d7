// Package drill is programs that put recipes to use, one for each kind of recipe.
//
// Owns: what each kind of recipe looks like to who uses it, as functions that a recipe of
// package recipes and a classic mistake both fit; the programs that use them, with the
// operations that they carry out; and what these programs say of themselves. In a run
// that is recorded in detail, recipes get a client that injects failures and tracks their tasks (scope).
//
// Does not own: the recipes (recipes), the mistakes (recipes/naive), or whether what was seen
// was right (checkers/recipes).
//
// May import: workloads, client, recipes, history, internal/lib/rng, clock, wire; history/recorded.
//
// Start reading at: Locks.
package drill
