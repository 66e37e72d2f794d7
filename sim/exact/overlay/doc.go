// Package overlay makes the go command build programs with an exact runtime.
//
// Owns: what is changed in package runtime, and that it is refused where it does not fit; the
// cache of changed files; the environment and the flags with which the go command uses them.
//
// Does not own: how a program asks the runtime for anything (sim/exact).
//
// May import: the standard library, sim/exact, internal/self. It lies outside the pure zone: it reads the files of
// a Go release, and runs the go command.
//
// The changed files are made on the user's machine from the user's own GOROOT, and never
// touch it: the go command reads them in the place of the originals (-overlay).
//
// Start reading at: Prepare for what it does, exact.go.txt for what is added to the runtime,
// edits for the places at which that is called.
package overlay
