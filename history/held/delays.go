package held

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// Delays are the facts of slow threads, in the order of time. Each has Guest.Delay.
type Delays []*history.Fact

// DelaysOf returns those of a history.
func DelaysOf(log *history.Log) (all Delays) {
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == factkind.ThreadDelayed && f.Guest != nil && f.Guest.Delay != nil {
			all = append(all, f)
		}
	}
	return all
}

// Delays is DelaysOf the history.
func (x *Index) Delays() Delays { return lazily(&x.delays, func() Delays { return DelaysOf(x.Log) }) }

// DelayOf returns the time for which a thread was delayed.
func DelayOf(f *history.Fact) Interval { return Interval{f.At, f.At.Add(f.Guest.Delay.For)} }

// Between returns for how much of a period any thread was delayed. One process may wait for another, so all count.
func (d Delays) Between(from, to clock.Instant) (sum time.Duration) {
	for _, f := range d {
		if begin, end := max(from, f.At), min(to, DelayOf(f).To); begin < end {
			sum, from = sum+end.Sub(begin), end
		}
	}
	return sum
}
