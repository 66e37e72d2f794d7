// Package bubbleclock moves the clock of a testing/synctest bubble on the stock runtime, when no goroutine would notice.
//
// Package synctest advances time only while all goroutines are blocked. So the driver of a simulation must sleep until each
// event, and then wait for the others, which takes three goroutine switches. Most events wake no guest, and need none of them.
//
// The runtime has no interface for this, so the package reads its structures. It does so only in the releases of Go whose
// layout is known, and only after it has found the expected values there. Otherwise the driver sleeps, and the run is the same.
//
// Owns: the layout of the runtime's bubble and timers.
//
// Does not own: when time passes (sim/guest), or the clock of tier B (sim/exact).
//
// May import: only the standard library.
//
// Start reading at: Open.
package bubbleclock
