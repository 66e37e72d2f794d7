// Package slowtest marks the tests that go test -short leaves out.
//
// Owns: when they are left out.
//
// Does not own: how many seeds a test runs under -short; it asks testing.Short itself.
//
// May import: nothing of this module.
//
// Start reading at: Mark.
package slowtest
