// Package collections checks the histories of the set, log, queue and jobs workloads. Every value is written once, so
// the checks need no search.
//
// Owns: the names and results of these operations, and their rules.
//
// Does not own: the clients that record them (workloads/workload), or linearizability (checkers/linear, checkers/registers).
//
// May import: checkers, checkers/linear, history, history/edn, history/outcome, checkers/jepsenmodels,
// history/opname, checkers/optional.
//
// Start reading at: Set.
package collections
