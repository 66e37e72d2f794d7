// Package gotest connects the runs of a worker with the Go test that it executes. Package testing has one log, one context
// and one list of cleanups for a whole test, and a worker needs them for each run.
//
// Owns: all access to the private fields of testing.T, the cleanups of a run, the names of subtests, and the list of the test's source files.
//
// Does not own: when a run ends (scenarios/internal/runner), or how a failure is reported (zootest).
//
// May import: only the standard library.
//
// Start reading at: Watch, then Begin.
package gotest
