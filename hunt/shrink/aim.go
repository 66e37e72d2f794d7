package shrink

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// Many faults delay a program, and make it send requests that it otherwise never does. One of them alone then waits in vain, or
// hits a client that has another role. So single faults are aimed by the run without faults.

// calmRun is what that run has sent. The zero value knows nothing.
type calmRun struct {
	requests caveats.Timetable
	duration clock.Span

	lateFrom, lateUntil clock.Span // see findLateLoad
}

// requestsOf returns the timetable of a candidate that has passed, or nil.
func (g *guesser) requestsOf(p *scenarios.Plan) caveats.Timetable {
	if p == nil || g.run.Requests == nil {
		return nil
	}
	return g.run.Requests(p.Compact())
}

// rulesOut reports whether a fault would find no request to wait for, as the only one of a plan with a duration.
func (r calmRun) rulesOut(c fault.Clause, duration clock.Span) bool {
	row, named := r.requests.Of(c.Request)
	inTime := func(at clock.Span) bool { return c.At <= at && at < duration }
	return named && len(r.requests) > 0 && duration <= r.duration && !slices.ContainsFunc(row.Times, inTime)
}

// aim moves a fault that would come too late to the last request of its class.
func (r calmRun) aim(c fault.Clause) (_ fault.Clause, fires bool) {
	if c.At >= r.duration || !r.rulesOut(c, r.duration) {
		return c, true
	}
	row, _ := r.requests.Of(c.Request)
	if len(row.Times) == 0 {
		return c, false
	}
	c.At, c.Nth = row.Times[len(row.Times)-1], 1
	return c, true
}

func wholeMillis(at clock.Span) clock.Span { return at - at%clock.Span(time.Millisecond) }

// reactionTime is how long after a write the clients are taken to be busy with it.
const reactionTime = clock.Span(50 * time.Millisecond)

// moments returns other times for a fault: near the end of the load, when nothing repairs the damage, and within it.
func (r calmRun) moments(c fault.Clause) (all []clock.Span) {
	row, named := r.requests.Of(c.Request)
	times, delay := row.Times, clock.Span(0)
	if !named {
		times, delay = r.requests.Writes(), reactionTime
	}
	if len(times) == 0 {
		return nil
	}
	for _, percent := range []int{90, 60, 30} {
		all = append(all, times[len(times)*percent/100]+delay)
	}
	return all
}

// mostPlaces is how many other clients and moments one fault is tried at.
const mostPlaces = 9

// movableKinds can happen to any client of ZooKeeper.
var movableKinds = []fault.Kind{fault.Reset, fault.Expire, fault.Cut, fault.Hold}

// elsewhere tries a fault that the failure needs alone, at other clients and moments. The other faults may only have given its
// client a role, or work to do.
func (g *guesser) elsewhere(needed Fault) bool {
	c := g.clauses(needed)[0]
	if !patterns.IsDrawn(c) || !hitsClient(c) || !slices.Contains(movableKinds, c.Kind) || len(g.calm.requests) == 0 {
		return false
	}
	targets := []fault.Who{c.Who}
	for _, client := range activeClients(g.best) {
		if c.Who.Index > 0 && client != c.Who.Index {
			targets = append(targets, fault.Client(client))
		}
	}
	c.Nth, c.Of = min(c.Nth, 1), fault.Who{}
	var variants []fault.Clause
	tooLate := func(at clock.Span) bool { // for the contract of a hunt
		return g.limits != nil && at > max(needed.Begin, clock.Span(g.limits.terms.Duration))
	}
	for _, at := range slices.Insert(slices.DeleteFunc(g.calm.moments(c), tooLate), 0, wholeMillis(needed.Begin)) {
		for _, who := range targets {
			c.At, c.Who = at, who
			variants = append(variants, c)
		}
	}
	if g.sweeps() && c.For == 0 { // a sweep has tried other moments
		variants = variants[:len(targets)]
	}
	return g.anyAlone(variants, mostPlaces)
}

// anyAlone tries faults alone, in at most so many runs. It keeps the duration, because the damage may show much later.
func (g *guesser) anyAlone(faults []fault.Clause, runs int) bool {
	enough := g.left - runs
	return slices.ContainsFunc(faults, func(c fault.Clause) bool {
		return g.left > enough && c.At < g.best.Duration && g.alone(c, nil, g.best.Duration)
	})
}
