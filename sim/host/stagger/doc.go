// Package stagger starts the Go guests of tier A at different instants. They share the one clock of their bubble, so nothing
// else can keep them from reading the same nanosecond. It sleeps, which the runner, being in the pure zone, may not.
//
// Owns: the delay of a guest's start.
//
// Does not own: the skews of hosts, which package machine draws.
//
// May import: only the standard library.
//
// Start reading at: Wait.
package stagger
