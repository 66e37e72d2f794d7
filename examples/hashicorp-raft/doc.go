// Package hashicorpraft is a register that github.com/hashicorp/raft replicates, in the simulated world: the unmodified library with its goroutines,
// timers and transport, on connections that can break. README.md says what was found.
//
// Owns: a server and a client, written as one would write them for the real network, and the cluster that they form.
//
// Does not own: what registers promise (checkers/registers).
//
// May import: the library, and zootest, history and history/edn; in tests also checkers/registers.
//
// Start reading at: README.md, then server in server.go.
package hashicorpraft
