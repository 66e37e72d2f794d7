//go:build race

package gotest

import "runtime"

// Raced reports whether the race detector has reported a race in this process.
func Raced() bool { return runtime.RaceErrors() > 0 }
