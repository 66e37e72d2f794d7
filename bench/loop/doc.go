// Command loop measures the processor time from an edit to a verdict, with two checkouts of zoobreak side by side.
// make bench-loop runs it, and make last-release compares the verdicts of correct tests with it.
//
// Owns: the programs that are measured, which are the same for both checkouts, and the table of results.
//
// Does not own: the checkouts, or any target.
//
// May import: bench/recipes/coord. It knows a checkout only by its commands and their files.
//
// Start reading at: rows.
package main
