// Package testlog finds out why tests were skipped. Package testing reports that only as text, even with go test -json.
//
// Owns: reading the verbose output of a test binary.
//
// Does not own: counting skips (internal/repo/suite).
//
// May import: nothing of this project.
//
// Start reading at: Reason.
package testlog
