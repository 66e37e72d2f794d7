// Package effort counts simulated work. Work stands for processor time, and unlike that is the same on every machine, so a
// search that it limits has one result.
//
// Owns: the work of a run, and the budget for all that follows a finding.
//
// Does not own: what the budget is spent on (hunt, hunt/neighbors).
//
// May import: history/outcome.
//
// Start reading at: Budget.
package effort
