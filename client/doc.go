// Package client defines the ZooKeeper client interface on which recipes and workloads are written. Such a program
// runs unchanged in the simulator and on a real network.
//
// Start at [Client], and then [Runtime]. Package [github.com/zoobreak/zoobreak/client/dial] connects to real servers.
package client

// Owns: the interfaces Client, Session and Watch, their errors, and the retry policies in which client libraries
// differ; the interfaces Runtime, Task, Trigger and Signal, and Call, which is built on them.
//
// Does not own: any implementation. client/native is the built-in client. sim/proc runs programs in virtual time and
// client/realtime in real time; internal/testkit/runtimetest tests both with one suite.
//
// May import: clock, wire, internal/lib/rng.
//
// Start reading at: Client, then Runtime.
