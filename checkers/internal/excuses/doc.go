// Package excuses decides whether a user's program is to blame for a contradiction.
//
// A rule takes three steps. It observes a contradiction, from declarations and the index alone. It asks For, which excuses
// the contradiction only by a row of Table, on recorded evidence about that process at that time. And it shows the result:
// as a finding, or with Excuse.Count.
//
// Owns: that table, and the evidence that each row needs.
//
// Does not own: the rules (checkers, checkers/programs), or the thresholds of time (history/held).
//
// May import: history, history/outcome, clock and wire; history/held and recorded.
//
// Start reading at: Table.
package excuses
