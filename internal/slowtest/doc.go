// Package slowtest marks the tests that go test -short leaves out.
//
// Owns: when they are left out.
//
// Does not own: how many seeds a test runs under -short, or the tests that are too long for make race
// as well; those ask testing.Short themselves.
//
// May import: nothing of this module.
//
// Start reading at: Mark.
package slowtest
