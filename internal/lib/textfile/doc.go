// Package textfile normalizes text files as editors, shells and Windows save them, so that every parser sees the same
// bytes for the same text.
//
// Owns: byte-order marks, UTF-16, line ends, and iteration over non-blank lines.
//
// Does not own: any syntax, or opening files.
//
// May import: nothing of this module.
//
// Start reading at: Decode.
package textfile
