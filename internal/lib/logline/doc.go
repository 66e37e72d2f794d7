// Package logline reads the level and the message of a line that a program has logged, in the formats of common loggers.
//
// Owns: those formats, and the words that mention a failure.
//
// Does not own: which line explains a crash (sim/host/trap/lines), or which lines a report shows (reports).
//
// May import: nothing.
//
// Start reading at: LevelOf.
package logline
