// Package slowtest sizes tests for go test -short and for the three suites: make test, CI and make long.
//
// Owns: which tests each of them skips, whether a test runs few cases or all, and how a test leaves out strong seeds.
//
// Does not own: which job of CI runs a test; the Makefile decides that.
//
// May import: nothing of this module.
//
// Start reading at: Long.
package slowtest
