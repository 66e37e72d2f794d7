// Package guestfs is the front end through which in-process guests reach their host's file system: it
// decodes their system calls into calls of sim/host/machine/fs, and adds the waiting.
//
// Nothing is written to a real disk but a test's artifacts, so nothing is left to remove, however a run ends.
//
// Owns: a process's descriptors, working directory and mappings, and which paths are simulated.
//
// Does not own: files (sim/host/machine/fs), or how system calls are intercepted (sim/exact).
//
// May import: sim/host/abi, clock, sim/host/machine/fs, sim/host/internal/memfile, internal/lib/rng, sim/exact/layer.
//
// Start reading at: Session.Syscall.
package guestfs
