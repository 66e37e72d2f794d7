// Package goclient connects a client of a Go test that is a real process with the simulator.
//
// The client is the test binary. It executes the test up to its hunt, says Ready, and waits for its Greeting. Runs share a
// snapshot of that state. It then declares on standard output, and gets the answers of counters on standard input, as any
// real process does. The same two streams carry the messages and orders of this package, for what only a Go test has.
//
// The process goes on when its program has returned, as the goroutines of a client in a bubble do.
//
// Owns: those messages and orders, and the client's end of the streams.
//
// Does not own: the syntax of declarations (sim/host/trap/lines), the methods that programs call (sim/guest), or the
// simulator's end (scenarios/internal/deployment).
//
// May import: history, workloads, internal/lib/rng, internal/lib/secret, sim/host/machine/record and sim/host/trap/lines.
//
// Start reading at: Message, then Link.
package goclient
