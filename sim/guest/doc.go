// Package guest runs unmodified Go programs as clients of a simulated world, in a
// testing/synctest bubble, one simulated event at a time.
//
// Owns: the bubble and its virtual time, the inbox through which programs act, the
// connections and names they see, what they log and say about locks and resources, taking everything down,
// and the watchdog that explains why a program makes the simulation stand still.
//
// Does not own: the events (sim/kernel), the bytes in flight (net/simnet), faults, or
// any judgement. It knows no client library.
//
// May import: clock, clock/simclock, net, net/simnet, history, history/tap, wire, sim/kernel,
// sim/resource, sim/exact, internal/guestfs, internal/rng. It is outside the pure zone, because programs are
// goroutines and read clocks; nothing of theirs reaches the kernel but through the inbox.
//
// How exact that is depends on the build. Tier A is the stock toolchain: goroutines that are
// runnable at one instant run in an order which its scheduler does not promise, so a repeat
// is nearly always, not always, the same. Tier B has a runtime that asks the seed (sim/exact),
// and repeats always; it can also pause or kill a program, skew its clocks, and let a mutex be waited for.
//
// Start reading at: Run, then Bubble.Settle.
package guest
