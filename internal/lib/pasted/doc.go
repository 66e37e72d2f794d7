// Package pasted undoes what a web page or a chat does to a file that is copied from it.
//
// Owns: Markdown fences, and blanks that only look like a space. Every repair keeps the numbers of the lines.
//
// Does not own: encodings (internal/lib/textfile), or any syntax.
//
// May import: internal/lib/textfile.
//
// Start reading at: Repair.
package pasted
