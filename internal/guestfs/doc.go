// Package guestfs is the disk of a guest: a POSIX file system in memory, reached through Linux system
// calls, that loses unsynced data in a power loss as internal/crashmodel says.
//
// Nothing is written to a real disk, so nothing is left to remove, however a run ends. Inode numbers,
// times, descriptors and the order of directory entries are deterministic. A file that is mapped into
// memory also gets an anonymous memory file, because a mapping needs a real descriptor.
//
// Owns: files and directories, descriptors, locks and mappings, the time that syncs take, and what the
// faults of a disk do to system calls.
//
// Does not own: how system calls are intercepted (sim/exact), or when a fault happens (sim).
//
// May import: internal/crashmodel, internal/rng.
//
// Start reading at: Disk, then Session.Syscall.
package guestfs
