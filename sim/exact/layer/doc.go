// Package layer keeps the set-up of a Go test from changing the machine when a worker repeats it. It redirects the system calls
// that change files to a private copy-on-write directory, which the worker's pool removes. That needs the deterministic runtime
// on Linux; elsewhere the layer is empty, and shows the machine as it is.
//
// A new temporary file or directory with a random name is real, so that child processes and C code find it. The layer only
// notes it for removal.
//
// Owns: that directory, the merged view of it and the machine, and the table of system calls that take paths.
//
// Does not own: the files of guests (sim/host/guestfs), or starting and ending workers (hunt/worker).
//
// May import: only packages that package os imports too. Go then initializes this one before any code that can write a file.
//
// Start reading at: layer.go, then redirect.go.
package layer
