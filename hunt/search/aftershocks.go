package search

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// aftershocks is the plan of a seed with other faults: every two seconds or so a crash, and more of them while the
// servers recover from it. A recovery is over in milliseconds, so a fault at a drawn time hardly ever meets one; these wait
// for its steps. The faults of the seed are left out, because they last for seconds, in which nothing would recover.
func (d deck) aftershocks(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p, key := s.Draw(seed), d.key.Of(Aftershocks).Of(s.Name).Int(seed)
	p.Seed = by(Aftershocks, p.Seed)
	if len(crashes(s)) == 0 {
		return p
	}
	q := newQuakes(s, key)
	p.Faults = p.Faults[:0]
	for i, at := range epicentres(p, s.Faults, key) {
		p.Faults = append(p.Faults, patterns.Named(Aftershocks, q.draw(at, key.Int(uint64(i))))...)
	}
	p.Faults = inOrder(slices.DeleteFunc(p.Faults, func(c fault.Clause) bool { return c.At >= p.Duration }))
	return p
}

// epicentres are instants with time for a recovery between them, and with an operation at each if the plan has any.
func epicentres(p *scenarios.Plan, m fault.Menu, key rng.Key) (all []clock.Span) {
	begins := beginnings(p)
	for at := clock.Span(m.From); ; at += millis(key.Of("rest").Int(uint64(len(all))), 1200, 2500) {
		if i, _ := slices.BinarySearch(begins, at); i < len(begins) {
			at = begins[i]
		}
		if at >= clock.Span(m.Until) {
			return all
		}
		all = append(all, at)
	}
}

// beginnings are those of all operations, in order.
func beginnings(p *scenarios.Plan) (all []clock.Span) {
	for _, op := range p.Ops {
		all = append(all, op.At)
	}
	sorting.Values(all)
	return all
}

// quakes is what those of one plan are made of: kinds of the scenario's menu.
type quakes struct {
	crashes []fault.Kind // can happen to all servers at once
	lags    []fault.Kind // let a follower miss what is written
	shocks  []fault.Kind // begin an election or a sync
	afters  []fault.Kind
	steps   []string // of a recovery, besides the syncs of disks
	stages  []string
}

// newQuakes keeps to crashes at syncs of disks in half of the plans: what is durable when is a matter of its own, and
// servers that are only late would hide it.
func newQuakes(s *scenarios.Scenario, key rng.Key) quakes {
	m := s.Faults
	q := quakes{
		crashes: among(m.Kinds, fault.PowerLoss, fault.PowerLoss, fault.Kill),
		lags:    among(m.Kinds, fault.PowerLoss, fault.Kill, fault.Isolate),
		shocks:  among(m.Kinds, fault.PowerLoss, fault.PowerLoss, fault.Kill, fault.Reset),
		stages:  m.Stages,
	}
	q.afters = q.shocks
	if key.Of("late").Chance(1, 2) {
		late := among(m.Kinds, fault.Pause, fault.Isolate, fault.OneWay)
		if len(m.Stages) > 0 {
			late = append(late, among(m.Kinds, fault.Stall)...)
		}
		q.afters = slices.Concat(q.shocks, late, late)
		q.steps = among(m.Events, fault.OnLooking, fault.OnLooking, fault.OnEstablished, fault.OnSynced, fault.OnRestored)
	}
	return q
}

// among returns those of some that are offered.
func among[T comparable](offered []T, some ...T) []T {
	return slices.DeleteFunc(some, func(x T) bool { return !slices.Contains(offered, x) })
}

// draw is one quake: (1) mostly a follower is away while a client begins something, so that logs differ; (2) a
// server fails, mostly the leader; (3) up to three later steps of the recovery are struck.
func (q quakes) draw(at clock.Span, key rng.Key) (all []fault.Clause) {
	shock := at + millis(key.Of("shock"), 0, rng.Pick[int64](key.Of("order"), 10, 50, 300))
	if key.Of("lags").Chance(3, 4) {
		from := max(0, at-millis(key.Of("before"), 1, 300))
		all = append(all, fault.Clause{Kind: rng.Pick(key.Of("lag"), q.lags...), Who: fault.Follower(), At: from, For: shock - from + millis(key.Of("back"), 1, 300)})
	}
	who := rng.Pick(key.Of("who"), fault.Leader(), fault.Leader(), fault.Leader(), fault.Follower(), fault.Servers())
	all = append(all, q.strike(q.shocks, who, shock, key.Of("first")))
	syncs := 0
	for i := range 1 + key.Of("count").Below(3) {
		syncs += int(key.Int(i).Of("syncs").Between(1, recoverySyncs))
		all = append(all, q.aftershock(shock, syncs, key.Int(i))...)
	}
	return all
}

// recoverySyncs is about how often the disks of three servers sync until a new leader is established.
const recoverySyncs = 14

// aftershock waits for so many syncs of disks, or for another step, and strikes who takes it, the leader, both, or all.
func (q quakes) aftershock(at clock.Span, syncs int, key rng.Key) (all []fault.Clause) {
	on, nth := fault.OnUnsynced, syncs
	if len(q.steps) > 0 && key.Of("other").Chance(1, 2) {
		on, nth = rng.Pick(key.Of("step"), q.steps...), int(key.Of("nth").Between(1, 3))
	}
	it, leader := fault.It(), fault.Leader()
	for i, who := range rng.Pick(key.Of("who"), []fault.Who{it}, []fault.Who{leader}, []fault.Who{it, leader}, []fault.Who{fault.Servers()}) {
		c := q.strike(q.afters, who, at, key.Int(uint64(i)))
		c.On, c.Nth = on, nth
		all = append(all, c)
	}
	return all
}

// strike is a short fault of one of the kinds.
func (q quakes) strike(kinds []fault.Kind, who fault.Who, at clock.Span, key rng.Key) fault.Clause {
	if who == fault.Servers() {
		kinds = q.crashes
	}
	c := fault.Clause{Kind: rng.Pick(key.Of("kind"), kinds...), Who: who, At: at}
	if c.Kind != fault.Reset {
		c.For = millis(key.Of("for"), 20, rng.Pick[int64](key.Of("order"), 200, 1500))
	}
	if c.Kind == fault.Stall {
		c.Stage = rng.Pick(key.Of("stage"), q.stages...)
	}
	return c
}

// millis draws a span in whole milliseconds: plans are read by people.
func millis(key rng.Key, lo, hi int64) clock.Span {
	return clock.Span(time.Duration(key.Between(lo, hi)) * time.Millisecond)
}
