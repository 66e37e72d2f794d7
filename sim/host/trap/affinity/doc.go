// Package affinity keeps a worker, its real processes and its checkers on one processor.
//
// Only one of their threads runs at a time, but at each trapped call two are runnable for a moment. The kernel then moves one to
// another processor, whose caches are cold, and starts new threads there too. Programs see a simulated affinity, so no result depends on this.
// A checker sees the real one.
//
// Owns: when this process is pinned.
//
// Does not own: which processor that is. The kernel chooses it, so workers and hunts need not know of each other.
//
// May import: sim/host/abi. It is outside the pure zone, because it measures real time.
//
// Start reading at: Pin.Measure.
package affinity
