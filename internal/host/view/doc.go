// Package view gives fixed paths to the directories that differ between users of one project: the project itself, the
// directories above it, the home directory and those in PATH. A path ends up in a program's memory and output, so a run would
// otherwise depend on it.
//
// Nothing is mounted or copied. The simulator resolves every path that a program names, and asks a View for the real file.
//
// Owns: the paths below Root, and their translation in both directions.
//
// Does not own: the times, modes and content of files (internal/host/machine/image).
//
// May import: only the standard library. It is outside the pure zone, because it reads real directories.
//
// Start reading at: New, then View.Real and View.Simulated.
package view
