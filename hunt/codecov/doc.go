// Package codecov measures which code the runs of a hunt reach, with the counters of go build -cover.
//
// Owns: reading those counters in a worker after each run, decoding the metadata that says what they count, adding up
// runs, and the rule for what an error-handling branch is.
//
// Does not own: building an instrumented program (cmd/zoobreak, or the user's go test -cover), choosing plans by
// coverage (hunt/search), or rendering (reports).
//
// May import: reports, node/bugswitch, internal/lib/self. It reads the runtime's memory and source files, and runs
// go list, so it lies outside the pure zone.
//
// Start reading at: Counters for the worker, Tally for the hunt.
package codecov
