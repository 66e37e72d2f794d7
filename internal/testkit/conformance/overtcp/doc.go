// Package overtcp plays recordings against a server behind TCP, of ours or a real one.
//
// Owns: a World of connections of this machine: how long is waited for an answer, and what
// the end of a connection looks like.
//
// Does not own: starting servers, or what they are to answer.
//
// May import: internal/testkit/conformance.
//
// Start reading at: World.
package overtcp
