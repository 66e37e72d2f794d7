// Package view decides how real processes see what differs between two copies of a project: where it is, the home directory,
// PATH, and the times and modes of files. All of it ends up in a program's memory and output. A new run shows enough of it for
// builds and scripts to work as on the real machine. Its saved plan keeps that, so that it replays alike in another copy.
//
// Nothing is mounted or copied. The simulator resolves every path that a program names, and asks a View for the real file.
//
// Owns: the paths below Root, and their translation in both directions; the times and modes of the user's files.
//
// Does not own: which files a host has, and their content (sim/host/internal/image).
//
// May import: history/recorded, internal/lib/ownfiles. It is outside the pure zone, because it reads real directories.
//
// Start reading at: New, then View.Real, View.Simulated and View.Show.
package view
