// Package record writes what one incarnation of a process says into the history.
//
// Owns: the process's output, its declarations (views, registrations, leadership, leases), the
// operations on its lock, the operations that it records itself, and its client of the outside
// resource. Every call returns at once. A request that can take time is a Task, which reports
// its completion.
//
// Does not own: how a program waits (sim/guest blocks a goroutine, sim/host/trap a thread), the
// syntax of printed declarations, or any check of what was recorded.
//
// May import: clock, net, history, wire (for the types of history's fields), clock/kernel, sim/resource, internal/lib/rng;
// history/factkind.
//
// Start reading at: Recorder, then Request.
package record
