//go:build !zoobreak_exact

package zootest

// A worker on the stock runtime gets no assignment that needs these.
var hookInputs, hideRuns = func(func(op, name string)) {}, func() {}
