// Package procfs gives the content of the files in /proc, /sys and /etc that servers and
// language runtimes read to learn about their machine. The real files differ between machines
// and between runs, so a program that read them would not be deterministic.
//
// The content is a pure function of a View. Every host has one CPU and 4 GiB of memory, is idle,
// and is in no control group with limits. The formats are those of proc(5).
//
// Owns: which of these files exist, and their content.
//
// Does not own: the list of processes, their descriptors, symbolic links, and the system calls, which are the front ends'.
//
// May import: sim/host/machine/socket, internal/lib/rng.
//
// Start reading at: View.Read, then the table basicFiles.
package procfs
