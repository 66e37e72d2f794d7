// Package guest runs unmodified Go programs as processes of a simulated world, in a testing/synctest bubble. A program
// under test needs only Process; the rest is for the simulator.
//
// It is a front end to sim/host/machine, which has the sockets, files and history of a host. This package adds the
// blocking. A goroutine of a program posts a typed request to the inbox, and waits if it needs an answer. The driver,
// which is the bubble's main goroutine and runs the kernel, applies the requests when all programs are blocked, in an
// order that does not depend on the Go scheduler.
//
// How deterministic that is depends on the build. Tier A is the stock toolchain: goroutines that are runnable at one
// instant run in an unspecified order, so a replay can occasionally differ. Tier B has a patched runtime in which the
// seed decides that order (sim/exact). It can also pause or kill a program, give it a disk and wrong clocks, and let
// it wait for a mutex.
//
// Owns: the bubble and its virtual time, the inbox, Process, the teardown and the census of leaks, and the watchdog
// that explains why virtual time cannot pass.
//
// Does not own: the events (clock/kernel), the bytes in flight (net/simnet), the state of a host (sim/host/machine),
// faults, or any check.
//
// May import: sim/host/machine and its parts, sim/host/guestfs, clock, clock/simclock, net, net/simnet, history,
// history/tap, clock/kernel, sim/resource, sim/exact, internal/lib/rng; wire in zookeeper.go; history/factkind. It is
// outside the pure zone.
//
// Start reading at: Process, then request.go, then Bubble.Settle.
package guest
