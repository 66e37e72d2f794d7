// Package dial connects the built-in ZooKeeper client to real servers, over TCP or TLS. Start at [Open].
package dial

// Owns: the network and the clock of such a client, from Open to Close.
//
// Does not own: the client (client/native), or the program and its thread (client/realtime).
//
// May import: client, client/native, client/realtime, the real twins of net and clock.
//
// Start reading at: Open.
