package habits

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Confirmed returns the signatures under which the awaited habits may be reported, given those that last in a run without faults.
func Confirmed(awaited, lasting []Habit) (signatures []string) {
	for _, h := range awaited {
		i := slices.IndexFunc(lasting, func(other Habit) bool { return other.Class == h.Class })
		if i < 0 {
			continue
		}
		signatures = append(signatures, h.Signature())
		if lasting[i].Processes >= h.Processes {
			signatures = append(signatures, h.Signature()+inOneProcess)
		}
	}
	return signatures
}

// Staggered returns the variants of a wait for learning in which the stopped habits must last too. Clients that start together stay
// in step without faults, so their turns collide, and the same one always wins. A fault ends that for good.
//
// The first variant spreads the clients evenly over the habit's period. The second reverses their order, and is no simple fraction
// of that period, in case the clients have a shorter one.
func (w Wait) Staggered(awaited []Habit, stopped []string, clients int) []Wait {
	const goldenRatio = 1.618
	if clients < 2 {
		return nil
	}
	var period time.Duration
	for _, h := range awaited {
		if slices.Contains(stopped, h.Signature()) || slices.Contains(stopped, h.Signature()+inOneProcess) {
			period = max(period, time.Duration(h.Gap))
		}
	}
	even := max(period, apart) / time.Duration(clients)
	return []Wait{
		{LearnUntil: w.LearnUntil, Stagger: clock.Span(even)},
		{LearnUntil: w.LearnUntil, Stagger: clock.Span(float64(even) / goldenRatio), Reversed: true},
	}
}
