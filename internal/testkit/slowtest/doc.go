// Package slowtest sizes tests for go test -short, make test and make test-long.
//
// Owns: which tests each of them skips, whether a test runs few cases or all, and whether its hunts have strong seeds.
//
// Does not own: which tests the race detector runs; the Makefile lists those.
//
// May import: nothing of this module.
//
// Start reading at: Long.
package slowtest
