package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

var lostFollowUps = &Pattern{
	Name:    "lost-follow-ups",
	Summary: "Again and again, the write with which a client reacts to a notification, or gives up waiting, is lost.",
	Needs:   needsRecipe,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    loseFollowUps,
}

// lossesPerRun is how often a reaction is lost in the usual duration.
const lossesPerRun = 16

// loseFollowUps goes on until the end, because the next event or expiry repairs a write that was not retried. Only the last
// loss shows, and a plan cannot know when the load ends.
func loseFollowUps(d *Draft) {
	d.loseAgainAndAgain(caveats.Reaction, 1, lossesPerRun, d.Usual)
	d.loseAgainAndAgain(caveats.Withdrawal, 1, lossesPerRun/4, d.Usual)
}

// loseAgainAndAgain loses the nth request of a kind after each of so many instants.
func (d *Draft) loseAgainAndAgain(selector string, nth int, times, over time.Duration) {
	for i := range times {
		c := d.drawer().caveat(fault.Reset, fault.OnRequest, nth)
		c.Request, c.At = selector, clock.Span((over * i / times).Truncate(time.Millisecond))
		d.Add(c)
	}
}

var lostReactions = &Pattern{
	Name:    "lost-reactions",
	Summary: "For twice the usual duration, the writes with which clients react to notifications are lost, three in a row.",
	Needs:   needsRecipe,
	Share:   lostFollowUps.Share,
	Unless:  lostFollowUps.Unless,
	Alone:   &OwnRun{Wanted: awaitsResults},
	Draw:    loseReactions,
	turnsOf: lostFollowUps.Name,
	reach:   lateFaults,
}

// loseReactions needs a run of its own: other faults delay a load until after the last loss, and an expiry makes most services
// look at everything again. One change often causes a chain of reactions, in several processes.
func loseReactions(d *Draft) {
	const inARow = 3
	d.Duration = calmDuration(d.Usual)
	for nth := 1; nth <= inARow; nth++ {
		d.loseAgainAndAgain(caveats.Reaction, nth, 2*lossesPerRun, time.Duration(d.Duration))
	}
}
