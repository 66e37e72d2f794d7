// Package wordline encodes any bytes as the words of one line, which a program in any language can read without a library.
// Checkers of properties talk in such lines, and tests declare their failures in them. See docs/reference/framework-protocol.md.
//
// Owns: the escaping of words, and stack frames as words.
//
// Does not own: what a line means.
//
// May import: history/recorded.
//
// Start reading at: Split.
package wordline
