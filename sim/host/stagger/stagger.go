package stagger

import "time"

// Wait delays the calling guest by a nanosecond for each microsecond of its host's skew. That is so short that a plan has
// nearly the same timing in both tiers.
func Wait(skew time.Duration) { time.Sleep(skew / 1000) }
