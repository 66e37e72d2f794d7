// Package readset ties the results of a hunt to the real files that its runs have read, so that results from before and after
// an edit are never added up.
//
// Owns: the sums that a journal and a shard store, and their comparison.
//
// Does not own: which files runs have read (hunt/worker), or why one replay differs (sim/host/inputs).
//
// May import: internal/lib/ownfiles. It is outside the pure zone, because it reads real files.
//
// Start reading at: Local, then Portable.
package readset
