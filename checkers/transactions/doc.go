// Package transactions is the ready workload of transactions that append to lists and read them.
//
// Owns: the shapes of the workload and the transactions that they give, how a transaction is recorded, the rules, and the
// findings that anomalies become.
//
// Does not own: finding the anomalies (isolation), or the loop of a client (workload).
//
// May import: checkers, history, history/outcome, checkers/isolation, history/opname, internal/lib/rng.
//
// Start reading at: Source for the workload, and Judge for its check.
package transactions
