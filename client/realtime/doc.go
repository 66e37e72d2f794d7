// Package realtime runs the programs of package client in real time. Each task is a goroutine, but only one runs at a
// time, as in the simulator. Start at [New] and [Runtime.Do].
package realtime

// Owns: the real twin of client.Runtime: the baton, timers, signals, contexts, stopping,
// and the inbox through which other goroutines reach the program.
//
// Does not own: what arrives in that inbox. A client library hands it to its network and
// its clock, so that their events run between the steps of the tasks, never beside them.
//
// May import: client, clock, clock/wall, internal/lib/inbox, internal/lib/rng.
//
// Start reading at: Runtime, then Runtime.loop.
