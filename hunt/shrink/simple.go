package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Many faults together often do no more than lose one message, or end one session, at the wrong moment. None of them does
// so alone, and removing any moves that moment. So these guesses try a simpler fault that the plan need not have. They keep
// to the kinds of the original plan, and like every candidate to the limits of the test.
// Rivals often repair the damage, so most guesses have none.

const (
	// lossyClasses is how many classes of writes are tried, and how many of reads.
	lossyClasses = 4
	// settledIn is when a client has long been idle or in its loop.
	settledIn = 2 * shortestDuration
)

// simplerFault reports whether the plan fails with one such fault in place of its own.
func (g *guesser) simplerFault(run *Clues) bool {
	active := activeClients(g.best)
	if !isCheapIfShort(g.best) || len(active) == 0 || len(active) == 1 && len(g.best.Faults) == 1 || len(g.best.Faults) == 0 {
		return false
	}
	sole, rivals := active[0], active[1:]
	if g.oneLoss(run, rivals) || g.oneLostSession(sole, rivals, settledIn) {
		return true
	}
	if len(g.best.Faults) == 1 || len(g.fired) == 0 {
		return false
	}
	critical := wholeMillis(Suspects(g.fired, g.evidence)[0].Begin)
	return g.oneLostSession(sole, rivals, critical) || g.oneLostSession(sole, nil, settledIn)
}

// longestOnClient returns the longest fault of a kind that was drawn for a client. A scripted one happens only as its author said.
func (g *guesser) longestOnClient(kind fault.Kind) (longest fault.Clause, found bool) {
	for _, c := range g.planned {
		if c.Kind == kind && hitsClient(c) && c.Pattern != "" && c.For >= longest.For {
			longest, found = c, true
		}
	}
	return longest, found
}

func hitsClient(c fault.Clause) bool {
	return c.Who == fault.It() || c.Who.Kind == fault.Client(1).Kind
}

// alone tries the plan with one fault, without some clients, and with another duration.
func (g *guesser) alone(c fault.Clause, idle []int, duration clock.Span) bool {
	return !g.calm.rulesOut(c, g.granted(duration)) && g.tryPlain(func(p *scenarios.Plan) {
		p.Faults, p.Duration = []fault.Clause{c}, min(g.longest, duration)
		makeIdle(p, idle...)
	})
}

// oneLoss loses one reply or one request of each class. For a read, the two are the same. The first request of a class may be
// its only one, and the second meets a recipe that is under way.
func (g *guesser) oneLoss(run *Clues, idle []int) bool {
	like, allowed := g.longestOnClient(fault.Reset)
	lose := func(event string, classes []string, nth int) bool {
		return slices.ContainsFunc(classes[:min(len(classes), lossyClasses)], func(class string) bool {
			c := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: event, Nth: nth, Request: class, Pattern: like.Pattern}
			return g.alone(c, idle, shortestDuration)
		})
	}
	return allowed && slices.ContainsFunc([]int{1, 2}, func(nth int) bool {
		return lose(fault.OnReplying, run.Writes, nth) || lose(fault.OnRequest, run.Writes, nth) || lose(fault.OnRequest, run.Reads, nth)
	})
}

// oneLostSession ends a client's session at an instant, by an expiry and by a partition.
func (g *guesser) oneLostSession(client int, idle []int, at clock.Span) bool {
	return slices.ContainsFunc([]fault.Kind{fault.Expire, fault.Cut}, func(kind fault.Kind) bool {
		like, allowed := g.longestOnClient(kind)
		if !allowed || kind == fault.Cut && like.For < g.best.Session {
			return false
		}
		c := fault.Clause{Kind: kind, Who: fault.Client(client), At: at, Pattern: like.Pattern}
		if kind == fault.Cut { // the drawn one may end the session, and this one surely does
			c.For, c.Scaled = g.best.Session*3/2+shortestDuration, true
		}
		return g.alone(c, idle, max(shortestDuration, at+c.For+aftermath))
	})
}

// ownClients tries each fault of a client with only that client.
func (s *shrinker) ownClients() {
	active := activeClients(s.best)
	for _, c := range slices.Backward(s.best.Faults) {
		if len(active) < 2 || !hitsClient(c) {
			continue
		}
		own := max(0, slices.Index(active, c.Who.Index))
		rivals := slices.Delete(slices.Clone(active), own, own+1)
		if s.try(func(p *scenarios.Plan) { p.Faults = []fault.Clause{c}; makeIdle(p, rivals...) }) {
			return
		}
	}
}
