// Package self knows where the running copy of zoobreak came from.
//
// Owns: what the user types to start it, its version, the directory of its source, and building it again.
//
// Does not own: the arguments of printed commands (internal/lib/cmdline), or the toolchain of tier B (sim/exact/overlay).
//
// May import: internal/lib/cmdline and internal/lib/release. It runs the go command, so it lies outside the pure zone.
//
// Start reading at: Program.
package self
