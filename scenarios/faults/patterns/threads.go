package patterns

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/delays"
)

var needsThreads = Need{"`threads`", func(s *System) bool { return s.Threads }}

var slowThreads = &Pattern{
	Name:      "slow-threads",
	Summary:   "Threads of each program are late by up to 64 ms, beside the seed's other faults.",
	Needs:     []Need{needsThreads},
	Share:     always,
	Requested: true,
	Draw:      delayThreads,
}

// Without other kinds, the first run is that run already.
var needsOtherKinds = Need{"", func(s *System) bool { return !s.Gate.Listed || len(s.Gate.Kinds) > 0 }}

var onlyThreads = &Pattern{
	Name:      "only-threads",
	Summary:   "The same in a run without other faults, where no reconnect keeps a rival away.",
	Needs:     []Need{needsThreads, needsFaults, needsOtherKinds},
	Share:     always,
	Requested: true,
	Draw:      delayThreads,
	Alone:     &OwnRun{},
}

var racingThreads = &Pattern{
	Name:    "racing-threads",
	Summary: "The same in a run of its own, a third of the time with the faults of a first run.",
	Needs:   []Need{{"`thorough`", func(s *System) bool { return s.Thorough && !s.Threads && len(s.Threaded) > 0 }}, needsDefaults, needsFaults},
	Share:   oneIn(2),
	Draw:    delayThreadsAlone,
	Alone:   &OwnRun{},
	reach:   unbounded,
}

const (
	// LongestDelay is the longest that is drawn for a thread.
	LongestDelay = clock.Span(64 * time.Millisecond)
	fromStart    = "start"
)

// delayThreads varies the rate, because the sum of delays is limited: a high one spends it on the first points of a busy program,
// and a low one leaves a small program almost alone.
func delayThreads(d *Draft) {
	rates := []int{25, 12, 50, 6}
	// Such a run cannot use the snapshot. It finds the races of a program's first connection.
	inStartup := !d.GuestServers && len(d.Faults) == 0 && (d.EndlessStartup || d.due(fromStart, oneIn(10)))
	length := d.delayLength()
	for i, who := range d.Threaded {
		c := fault.Clause{Kind: fault.SlowThread, Who: who, Extra: length, Percent: rates[(d.Turn+uint64(i))%uint64(len(rates))]}
		if inStartup {
			d.AddVariant(fromStart, c)
			continue
		}
		// The first visits of a point get most delays, so some hosts begin to count at another fault.
		if key := d.Key.Int(uint64(i)); len(d.Faults) > i && key.Chance(1, 5) {
			c.At = rng.Pick(key.Of("at"), d.Faults...).At
		}
		d.Add(c)
	}
}

// delayLength is brief in some runs without other faults, and in more if there is no server whose reply could win a race.
func (d *Draft) delayLength() clock.Span {
	share := oneIn(5)
	if d.Servers == 0 {
		share = oneIn(2)
	}
	if len(d.Faults) == 0 && d.due("brief", share) {
		return clock.Span(delays.Brief)
	}
	return LongestDelay
}

func delayThreadsAlone(d *Draft) {
	if d.due("faults", oneIn(3)) {
		first := d.System.draft(d.Turn+1, slices.DeleteFunc(slices.Clone(ofFirstRun), func(p *Pattern) bool { return p == custom || p == startupCrashes }))
		d.Faults, d.Duration = append(d.Faults, first.Faults...), first.Duration
	}
	delayThreads(d)
}

// DelaysStartup reports whether a slow thread is meant to reach the start of its program, so that its plan must have no root.
func DelaysStartup(c fault.Clause) bool { return path.Base(c.Pattern) == fromStart }
