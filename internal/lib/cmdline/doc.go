// Package cmdline builds the commands that zoobreak prints for a user to paste into a shell.
//
// Owns: commands as values, POSIX shell quoting, and the flags of go test that decide how a test is built.
//
// Does not own: how the user starts zoobreak (internal/lib/self), or running anything.
//
// May import: nothing of this project.
//
// Start reading at: Command; for a user's test, GoTest.
package cmdline
