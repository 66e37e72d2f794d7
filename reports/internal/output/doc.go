// Package output finds the lines that matter in what the programs of a run have printed.
//
// Owns: Entry, which is a line together with its stack trace, the level and the template of an entry, and their ranking.
// It reads the text of other programs, which has no fixed format, so its results only order a timeline and never decide
// a verdict.
//
// Does not own: the timeline (reports), or the run without faults that shows which lines are usual (hunt).
//
// May import: history.
//
// Start reading at: Entries, then Notable.
package output
