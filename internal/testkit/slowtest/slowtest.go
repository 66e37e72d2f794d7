package slowtest

import "testing"

// Mark is for a test that takes a third of a second or more: it waits for the real clock, starts a browser or the go command,
// or runs many plans. It is skipped under -short, except with the race detector: make race asks for -short only to get few
// seeds, and these are the tests that have goroutines.
func Mark(t testing.TB) {
	t.Helper()
	if testing.Short() && !detectsRaces {
		t.Skip("too slow for -short")
	}
}
