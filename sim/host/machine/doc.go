// Package machine is the operating system of one simulated host. It has no goroutine and no lock:
// every call returns at once, with typed values and a syscall.Errno. A call that would block
// returns EAGAIN, a task or the time that it takes.
//
// It has two front ends, which add the blocking: sim/guest for goroutines in a bubble, and
// sim/host/trap for real processes. A front end also supplies the clocks, because it must deliver
// the timers: the Go runtime keeps those of sim/guest, and clock/simclock those of sim/host/trap.
//
// Owns: Machine, which ties the parts together for one incarnation and says what survives into the
// next. The parts are socket (TCP, UDP, unix sockets, names), fs (files), memfile (mapped files),
// procfs (/proc, /sys, /etc) and record (output and declarations, into the history).
//
// Does not own: the bytes in flight (net/simnet), events (clock/kernel), faults (sim), or any service.
//
// May import: its parts, net, net/simnet, clock/kernel, sim/resource, internal/lib/rng.
//
// Start reading at: Machine.
package machine
