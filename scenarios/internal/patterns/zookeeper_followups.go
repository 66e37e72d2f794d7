package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var lostFollowUps = &Pattern{
	Name:    "lost-follow-ups",
	Summary: "Again and again, the write with which a client reacts to a notification, or gives up waiting, is lost.",
	Needs:   needsRecipe,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    loseFollowUps,
}

// loseFollowUps goes on until the end, because the next event or expiry repairs a write that was not retried. Only the last
// loss shows, and a plan cannot know when the load ends.
func loseFollowUps(d *Draft) {
	lose := func(selector string, times time.Duration) {
		for i := range times {
			c := d.drawer().caveat(fault.Reset, fault.OnRequest, 1)
			c.Request, c.At = selector, clock.Span((d.Usual * i / times).Truncate(time.Millisecond))
			d.Add(c)
		}
	}
	lose(caveats.Reaction, 16)
	lose(caveats.Withdrawal, 4)
}

// reactionsInARow are lost, because one change often causes a chain of them, in several processes.
const reactionsInARow = 3

// OnlyReactions returns a plan's custom faults, and more of its lost reactions for twice as long. It returns nil if it loses none.
// Other faults delay a load until after the last loss, and an expiry makes most services look at everything again.
func OnlyReactions(faults []fault.Clause, duration clock.Span) (kept []fault.Clause, longer clock.Span) {
	for _, c := range faults {
		if c.Pattern == "" {
			kept = append(kept, c)
		} else if lostFollowUps.drew(c) && c.Request == caveats.Reaction {
			for c.Nth = 1; c.Nth <= reactionsInARow; c.Nth++ {
				later := c
				later.At += duration
				kept = append(kept, c, later)
			}
		}
	}
	if !slices.ContainsFunc(kept, lostFollowUps.drew) {
		return nil, 0
	}
	return kept, 2 * duration
}
