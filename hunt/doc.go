// Package hunt hunts: many plans on many workers, and what is made of a failure.
//
// Owns: spreading seeds over workers and shards, making and merging the runs of each, findings by signature, confirming,
// shrinking, the files of a finding, and results of campaigns that can be merged.
//
// Does not own: making a run, and whether it is cached, audited, charged or refused (hunt/internal/lab), or how a
// finding looks (reports; it is rendered by who calls Hunt). Only pool.go knows the pool's requests and methods.
//
// May import: scenarios and its parts; history/recorded. It lies outside the pure zone: it has goroutines, real time
// and files. Its results do not depend on them: outcomes are taken in the order of seeds, whatever the number of workers, and so
// is what a strategy learns (explore.go).
//
// Start reading at: Hunt; then Found, and Merge.
package hunt
