// Package fs is the file system of a simulated host: Linux's semantics in memory, with the losses of a
// power failure as disk/crashmodel and the Mode define them.
//
// Every call returns at once. A call that would block is split (BeginSync, then Sync.Finish) or fails with
// EAGAIN (locks), and the front end waits. Flags have the values of Linux, so a front end passes them through.
// Descriptors, the working directory and the umask belong to a process, and so to the front end.
//
// A disk can be a private, writable layer over files that it only reads: see layer.go.
//
// Owns: files, directories, permissions, open file descriptions, locks, the time that syncs take, writeback, what the
// faults of a disk do, and the record of what was requested and lost.
//
// Does not own: system calls and descriptors (sim/host/guestfs, sim/host/trap), the memory behind mappings
// (sim/host/internal/memfile), or when a fault happens (sim).
//
// May import: clock, history, history/engine, disk/crashmodel, internal/lib/rng.
//
// Start reading at: Disk, then Mount and File.
package fs
