// Package lines reads a program's output: its declarations, also in a logger's lines and in the format of Antithesis's SDKs,
// the lines that patterns turn into declarations, and the exception or panic of which it dies. docs/programs.md has the syntax.
//
// Owns: the syntax of declarations, also the escaped one of Go clients, and their tallies.
//
// Does not own: what they mean in a history (sim/host/machine/record).
//
// May import: history, history/edn, history/outcome, sim/host/machine/record; history/factkind and frames.
//
// Start reading at: Reader.Read, then the table in declarations.go.
package lines
