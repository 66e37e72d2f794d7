package search

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// stepFaults draws faults for the steps inside the calls of a recipe. A call makes a few requests within milliseconds,
// so a fault at a random time seldom falls between two. Most calls get two faults in a row: the first sends the recipe
// down its recovery path, and the second hits one of the requests that it makes there.
func stepFaults(s *scenarios.Scenario, p *scenarios.Plan, key rng.Key) (all []fault.Clause) {
	d := steps{s.MenuFor(p), p.Session, key.Of("long").Chance(1, 3)}
	oneIn := rng.Pick[uint64](key.Of("share"), 1, 2, 4)
	for i, op := range p.Ops {
		if k := key.Int(uint64(i)); op.Client <= s.Faults.Clients && k.Chance(1, oneIn) {
			all = append(all, d.during(op, k)...)
		}
	}
	return slices.DeleteFunc(all, func(c fault.Clause) bool {
		return !slices.Contains(d.Kinds, c.Kind) || c.At < clock.Span(d.From) || c.At >= clock.Span(d.Until)
	})
}

type steps struct {
	fault.Menu
	session clock.Span
	long    bool // some faults outlast the session; they leave little time for other calls
}

func (d steps) during(op workloads.Op, key rng.Key) []fault.Clause {
	first := fault.Clause{Who: fault.Client(op.Client), At: op.At, On: fault.OnReply, Nth: int(key.Of("step").Between(1, 4))}
	if key.Of("release").Chance(1, 4) {
		first.At += op.For
	}
	replies := first.Nth
	if key.Of("write").Chance(1, 2) { // the write takes effect, and its reply is still to come
		first.On, first.Nth = rng.Pick(key.Of("stage"), fault.OnUnsynced, fault.OnCommitted), int(key.Of("nth").Between(1, 2))
	}
	second := first
	second.On, second.Nth = fault.OnReply, replies+int(key.Of("gap").Between(0, 4))
	all := []fault.Clause{d.disturb(first, key.Of("first")), d.disturb(second, key.Of("second"))}
	if key.Of("lag").Chance(1, 4) && slices.Contains(d.Stages, "commit") { // the next server has not applied the write yet
		all = append(all, fault.Clause{Kind: fault.Stall, Stage: "commit", Who: fault.Follower(), At: first.At, For: millis(key.Of("stall"), 50, 500)})
	}
	return all
}

// disturb loses a request or a reply, lets other clients act between two steps, or ends the session there.
func (d steps) disturb(c fault.Clause, key rng.Key) fault.Clause {
	switch n := key.Below(8); {
	case n == 0 && d.long:
		c.Kind, c.For = rng.Pick(key.Of("kind"), fault.Cut, fault.Pause), d.session+millis(key.Of("for"), 100, 1000)
	case n < 3:
		c.Kind, c.For = fault.Pause, workloads.AnyOrder(key.Of("for"), 10*time.Millisecond, time.Second)
	default:
		c.Kind = fault.Reset
	}
	return c
}
