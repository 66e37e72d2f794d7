// Package child starts a real Linux program under a seccomp filter, and runs its threads one at a time, each from one
// trapped system call to the next. It knows nothing of what the calls mean: package trap answers them.
//
// It uses neither namespaces nor C, and needs no privileges. Its mechanisms are:
//
//   - The launcher (launch.go) is a tiny static executable, made in memory, that installs the filter and executes the program.
//   - A detour (detour.go) is code that is written after a system call instruction for a moment. It stops a thread again when
//     the real call has returned, which is how a new thread is held from its first instruction and how process ids are replaced.
//   - A patch (patch.go) writes such code. Where the kernel lets only a tracer do so, a short-lived thread is that tracer.
//   - The clock page (clock.go) is memory shared with the program. The functions of the vDSO are redirected to read it, and so
//     are the processor's counter and random numbers (processor.go). It also has code that a thread is led through (interject.go).
//   - A forecast (forecast.go) in that page has answers that a thread takes without a trap. Its calls are replayed at its next stop.
//   - A tracer (tracer.go) is attached with ptrace within one call of this package, never longer: to park a thread that spins
//     (spin.go), to correct what a signal handler gets (signal.go), in a container to fix a new program's addresses (layout.go),
//     and on arm64 to hide features of the processor from each new program.
//   - The inbox (inbox.go) lets this process wait for a trap with one system call. It takes over SIGSTKFLT for its timeout.
//   - The lifeline (launch.go) is a pipe whose closing makes the kernel kill the program's process group, however this process ends.
//
// It knows no register and no instruction: those are in packages arch and rewrite.
//
// A group can be frozen into a Template (template.go), of which copies are made with fork.
//
// Invariant: between two calls of this package every thread of a Group is stopped in a system call, or waits in vfork.
//
// Owns: real processes, their memory and their real descriptors.
//
// Does not own: the simulation, or which calls are trapped.
//
// May import: its own subpackages, affinity, sim/host/abi and internal/lib/lifeline.
//
// Start reading at: Start, then Thread.Return.
package child
