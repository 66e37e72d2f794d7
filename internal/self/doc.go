// Package self knows where the running copy of zoobreak came from.
//
// Owns: what the user types to start it, its version, and the directory of its source.
//
// Does not own: the arguments of printed commands (internal/cmdline), or building a copy for tier B (sim/exact/overlay).
//
// May import: internal/cmdline. It runs the go command, so it lies outside the pure zone.
//
// Start reading at: Program.
package self
