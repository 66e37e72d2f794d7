// Package crashmodel decides what a power loss leaves of changes that were not synced. The disk of the
// built-in servers (disk/simdisk) and the disk of guests (sim/host/machine/fs) both use it.
//
// The page cache is gone. What is on the medium depends on what the file system had written back:
//
//   - Names are journaled: of the changes since the last sync of the directory, some prefix survives.
//     A sync of a file says nothing about its name.
//   - A file has one of the sizes that it had since its last sync. A write extends it sector by sector.
//   - A sector is written whole or not at all, in any order, before or after the size: it holds what
//     it held at some time since the last sync. Where the size survives and the data does not, it is zeros.
//   - Truncated data does not show through a later size: the rest of the last sector is zeroed first.
//     That happens in place, so it may survive although the new size does not. Sectors that a
//     truncation frees are not reused until it is durable.
//
// Nothing here orders one file against another, or against the directory. The disk of guests builds its two
// modes on this: one adds ext4's ordering (Ordered, SyncSize, ChooseUpTo), and one also reorders names.
// Stale blocks in place of zeros, which ext4 with data=writeback may show, are not simulated
// (Pillai et al., OSDI 2014).
//
// Owns: the unsynced history of a file, and the choice among the states that it allows.
//
// Does not own: file contents, names, time or faults.
//
// May import: internal/lib/rng.
//
// Start reading at: File, then File.Choose.
package crashmodel
