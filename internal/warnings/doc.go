// Package warnings is the table of warnings: what each kind means, what to do about it, and how much it matters.
//
// Owns: the rows, their groups, and the name under which a warning is accepted.
//
// Does not own: noticing a warning, counting it (scenarios/campaign), or printing it (internal/regression).
//
// May import: history, history/outcome.
//
// Start reading at: Row, then table.go.
package warnings
