// Package driver runs the ready workload of a file: through a long-lived driver that serves requests on its standard input,
// one command line for each call, or built-in calls. docs/data-workloads.md has the protocol.
//
// Owns: the protocol, the operations of plans, timeouts and restarts, and when a driver's mistake makes a run undecided.
//
// Does not own: which calls are made (workloads/workload), the processes (sim/host/trap), or how a
// built-in call is sent (workloads/calls).
//
// May import: checkers, clock, history, history/outcome, checkers/collections, workloads/workload,
// checkers/transactions, workloads/calls, checkers/runchecks,
// history/engine, sim/host/machine/record, internal/lib/rng, sim/fault, clock/kernel, workloads.
//
// Start reading at: protocol.go, then Client.
package driver
