// Package testcache keeps go test from reusing a pass whose inputs have changed. The go command learns a test's inputs from a log
// that the test process writes, and so misses all that its workers read.
//
// Owns: the logs of workers, and the decision that a result cannot be cached.
//
// Does not own: the workers (hunt/worker), or which hunts can log their inputs (zootest).
//
// May import: only the standard library.
//
// Start reading at: Relay.
package testcache
