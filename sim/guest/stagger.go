package guest

import "time"

// Stagger delays the calling guest by a nanosecond for each microsecond of its host's skew. That is so short that a plan has
// nearly the same timing in both tiers. The Go guests of tier A share the one clock of their bubble, so nothing else can keep
// them from reading the same nanosecond.
func Stagger(skew time.Duration) { time.Sleep(skew / 1000) }
