// Package printable keeps text from users' programs and files from controlling a terminal or forging a line of a CI log.
//
// Owns: which characters are safe to print, a printf and a writer that apply that rule,
// the clipping of long text, and plurals.
//
// Does not own: escaping for HTML, Markdown or diagrams (reports), or quoting for a shell (internal/lib/cmdline).
//
// May import: nothing of this project.
//
// Start reading at: Sprintf.
package printable
