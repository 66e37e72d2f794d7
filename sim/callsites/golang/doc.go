// Package golang reads the goroutines of a Go program while the simulator has stopped all its threads. It can also give
// such a program its environment, and read its coverage counters.
//
// go test strips the symbols and the debugging information of its binaries. So this package uses only what the runtime itself
// needs: the table of functions and lines, and the descriptions of types, which name the fields of a goroutine. It has no
// offsets that depend on the release, apart from that table's format, which has not changed since Go 1.20.
// Only coverage needs the symbols.
//
// Invariant: all that does not change comes from the file. What is read from a process then does not depend on a cache, which
// the tapes of snapshots need.
//
// Owns: the layout of Go's executables and of its runtime.
//
// Does not own: which goroutine has made a request (goroutines), or when a process is read (processes, sim/host/trap).
//
// May import: history, sim/host/abi, and the packages goroutines and remote beside it.
//
// Start reading at: Open, then Binary.Loaded and Process.Goroutines.
package golang
