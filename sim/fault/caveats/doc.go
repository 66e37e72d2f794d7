// Package caveats lets faults aim at the steps of a ZooKeeper recipe, and counts which they have met.
//
// A recipe has about a dozen distinct requests, and each has the same caveats: the request can be lost, its reply can be lost,
// the session can expire just after it, and the client can be cut off. An Observer groups the requests of one run into classes,
// and reports their events to the faults that wait for them. It also finds waiters in the middle of a line. Pairs counts the
// combinations of a target and a caveat.
//
// A plan is drawn before the program has run, so it selects a class by its number in the order of first appearance.
// A run learns nothing from other runs, and so depends on its plan alone.
//
// On request it also follows steps, which tell the requests of a class apart by what led to them.
//
// Owns: classes of requests, steps, places in a line, and the count of pairs.
//
// Does not own: drawing the faults (scenarios/faults/patterns), or executing them (sim).
//
// May import: clock, history, wire, sim/fault, sim/fault/defaults, sim/host/machine/socket.
//
// Start reading at: Observer.
package caveats
