// Package workloads has the operations of a plan, and the built-in clients that execute them.
//
// Owns: Op, an operation as data; Agenda, what a client has left to do; the built-in programs, and the Process that a
// program is given.
//
// Does not own: the checking of their results (checkers).
//
// May import: client and client/native, wire, net, clock, history, sim/resource, internal/lib/rng; history/recorded.
//
// Start reading at: Op; then Program, and Calls as an example of one.
package workloads
