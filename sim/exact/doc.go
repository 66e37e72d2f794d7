// Package exact asks the Go runtime for runs that repeat.
//
// Owns: the calls into a runtime that sim/exact/overlay has changed.
//
// Does not own: how that runtime does it, or who is told what (sim/guest).
//
// May import: nothing of this module. It lies outside the pure zone: it is about goroutines.
//
// All but Tag and Most is there only in programs that are built with the tag and the overlay. To
// build one is what the command zoobreak does.
//
// Start reading at: Begin.
package exact

// Tag is the build tag of programs that have the changed runtime.
const Tag = "zoobreak_exact"

// Most is the greatest number of a process, and of a machine.
const Most = 127
