// Package races reorders the requests of ZooKeeper's clients, so that a rival writes between two requests of one client.
//
// A Gate decodes the traffic of each client connection where it enters the network, so it works for any client and server. It
// holds a request until a rival's conflicting request has been answered. The packets of one connection keep their order, so a hold
// is what a slow network does, and ends before its client would give up the connection.
//
// A client that has missed a change is usually woken by the next one. In a quiet end the rivals are therefore stopped during
// the hold. A correct program may need them, so SetAside limits what such a run can find.
//
// Owns: which requests conflict, and which are unguarded; the faults hold and quietend; the triggers racing and outdated; the count of orders.
//
// Does not own: classes of requests (caveats), or drawing the faults (scenarios/faults/patterns).
//
// May import: clock, history, history/outcome, wire, sim/fault, clock/kernel, sim/fault/caveats.
//
// Start reading at: Gate.
package races
