// Package trap runs unmodified Linux programs as guests. It is the machine's front end for system calls, as sim/guest is
// that for goroutines.
//
// A program runs as a real process under a seccomp filter (package child). Its calls stop here, and are answered from the
// simulated host's sockets, files and clocks. Only one thread of a world runs at a time, from one trapped call to the next,
// and the seed chooses which. A Guest is woken by its clock's alarm, runs threads until all wait, and returns to the kernel, so it
// needs no goroutine and no patched runtime.
//
// Owns: threads, processes, descriptors, futexes, signals, pipes, poll and epoll, which file system a path leads to, and the decision
// which calls are made natively, simulated or refused (calltable.go). How a program ends, and whether that is a set-up
// error (ending.go) or follows from a refusal (refusals.go).
//
// Does not own: sockets, files, /proc and the history (sim/host/machine), the syntax of declarations (lines), or what a
// command means (program).
//
// May import: sim/host/abi, its own subpackages, sim/host/machine and its parts, clock, clock/simclock, net, history, clock/kernel,
// sim/fault, sim/resource, internal/lib/rng; history/recorded. It is outside the pure zone, because it runs real
// processes.
//
// Start reading at: Guest, then host.run in schedule.go, then the table in calltable.go.
package trap
