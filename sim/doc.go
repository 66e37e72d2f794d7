// Package sim is the simulated world: hosts on a network, the processes on them, and the faults that hit them.
// Its folder is the whole simulator, also for Go programs (guest) and real processes (host).
//
// A service enters as a Server, which is a boot function and three methods, or as a Guest. A custom kind of fault
// enters by Register, and acts through a Strike.
//
// Owns: World (kernel, network, disks, clocks, history), Process (start, kill, power loss, pause), and the execution
// of fault clauses.
//
// Does not own: any service, the drawing of faults (sim/fault), or the running of guests (sim/guest, sim/host/trap).
//
// May import: the simulated implementations of net, disk and clock; clock/kernel, sim/fault, history, the parts of
// sim/host/machine, internal/lib/rng; sim/fault/defaults, history/recorded. Never node: the built-in servers
// enter as any other service does.
//
// Start reading at: World, then Process, then faults.go, then the table in impose.go.
package sim
