//go:build !race

package gotest

// Raced is always false without the race detector.
func Raced() bool { return false }
