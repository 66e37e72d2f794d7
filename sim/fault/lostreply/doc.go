// Package lostreply carries out the fault lostreply in an existing test. Such a test starts its own ZooKeeper, on any port, so
// the protocol is recognized by its handshake on the connections that a host dials to itself.
//
// Invariant: until a reply is lost, watching adds no event and no fact to a run.
//
// Owns: which writes are those of the code under test, their names in plans, the order in which seeds try them, and their counts.
//
// Does not own: reading stacks (sim/callsites), or which failures a lost reply excuses (checkers/judge).
//
// May import: clock, history, wire, sim/fault, history/warnings, and other packages of history.
//
// Start reading at: Watcher, then Connection.Received.
package lostreply
