// Package driver runs a ready workload through programs: a long-lived driver that serves requests on its standard input,
// or one command line for each call. docs/data-workloads.md has the protocol.
//
// Owns: the protocol, the operations of plans, timeouts and restarts, and when a driver's mistake makes a run undecided.
//
// Does not own: which calls are made (internal/histories/workload), or the processes (internal/host/trap).
//
// May import: checkers, clock, history, history/outcome, internal/histories/collections, internal/histories/workload,
// internal/histories/transactions,
// internal/engine, internal/host/machine/record, internal/lib/rng, sim/fault, sim/kernel, workloads.
//
// Start reading at: protocol.go, then Client.
package driver
