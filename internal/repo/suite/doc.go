// Command suite runs go test with its arguments. It prints what plain go test would, and ends with the slowest packages and
// tests, and a count of the skipped tests by reason. If the variable EXPECTED_SKIPS names a file, a skip for a reason that the
// file does not list is a failure.
//
// It samples the CPU time of the test binaries from outside, which needs Linux. A wrapper would turn off Go's test cache.
//
// Owns: that output, the measurement, and the format of the list.
//
// Does not own: which tests run (the Makefile, and internal/repo/long), and which skips are expected (.ci/skips.txt).
//
// May import: internal/testkit/testlog. It must compile quickly, and with nothing but Go.
//
// Start reading at: run.
package main
