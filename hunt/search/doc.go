// Package search is the strategies of a hunt: what to run next, after what has come of the runs before.
//
// Owns: the strategies, the plans that they make of others, what a plan reached that no other had, and how a portfolio
// divides the runs among strategies.
//
// Does not own: running (hunt asks a strategy and tells it), or what a state is
// (hunt/coverage).
//
// May import: scenarios, hunt/coverage, sim/fault, workloads, clock. It is in the pure zone: the
// same outcomes lead to the same runs.
//
// Start reading at: Strategy, then portfolio.go.
package search
