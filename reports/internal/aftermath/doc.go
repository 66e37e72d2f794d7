// Package aftermath words what followed from a finding, for the text, the Markdown and the page.
//
// Owns: those sentences, and the advice for a finding in a dependency.
//
// Does not own: deciding what follows from what (checkers/runchecks).
//
// May import: history/outcome.
//
// Start reading at: Lines.
package aftermath
