// Command loop measures the processor time from an edit to a verdict, with two checkouts of zoobreak side by side.
// The rows cost and last-release of make long run it.
//
// Owns: the programs that are measured, which are the same for both checkouts, and the table of results.
//
// Does not own: the checkouts, or any target.
//
// May import: bench/recipes/coord. It knows a checkout only by its commands and their files.
//
// Start reading at: rows.
package main
