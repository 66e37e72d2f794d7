//go:build go1.29 || race

package bubbleclock

import "time"

// Clock does nothing in this build. Either the runtime's layout is not known, or the race detector is on, which learns from
// synctest.Wait that the driver comes after the guests.
type Clock struct{}

// Open returns nil.
func Open() *Clock { return nil }

// Idle reports false.
func (*Clock) Idle() bool { return false }

// Skip reports false.
func (*Clock) Skip(time.Duration) bool { return false }

// Goroutines does not know how many the bubble has.
func (*Clock) Goroutines() (n int, known bool) { return 0, false }
