// Package realproc skips the tests of real processes where the kernel cannot run them. It asks the kernel itself. If it
// asked the launcher, a bug in the launcher would skip the tests that should find it.
//
// Owns: the list of what real processes need of the kernel, and the child process on which that is tried.
//
// Does not own: the check that users get (trap.Available), and network namespaces (netns).
//
// May import: sim/host/abi.
//
// Start reading at: Need.
package realproc
