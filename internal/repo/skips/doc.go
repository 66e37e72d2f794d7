// Command skips runs a command that prints the events of go test -json. It prints what plain go test would, and ends with a
// count of the skipped tests by reason. With -expect FILE, a skip for a reason that the file does not list is a failure.
//
// Owns: that output, and the format of the list.
//
// Does not own: which tests run (the Makefile), and which skips CI expects (.ci/skips.txt).
//
// May import: internal/testkit/testlog. It must compile quickly, and with nothing but Go.
//
// Start reading at: run.
package main
