// Package outcome is the former import path of history/outcome.
//
// Owns: aliases, so that programs that import this path keep compiling.
//
// Does not own: the result types (history/outcome).
//
// May import: history/outcome.
//
// Start reading at: history/outcome.
//
// Deprecated: import github.com/zoobreak/zoobreak/history/outcome, which has the same names.
package outcome
