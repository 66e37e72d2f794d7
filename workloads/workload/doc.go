// Package workload decides which calls the clients of a ready workload make, and how these enter a history. Clients
// that are Go functions (zootest) and clients that are programs (workloads/driver) both run its loop.
//
// Owns: the loop of a client, the mix of calls, their values, the final read and its wait, and the choice of checkers.
//
// Does not own: how a call is made or awaited, or the rules (checkers/collections, checkers/registers).
//
// May import: checkers, checkers/registers, history, history/edn, checkers/collections,
// checkers/isolation, history/opname, checkers/transactions, history/engine, internal/lib/rng.
//
// Start reading at: Run.Serve, then Run.Finish.
package workload
