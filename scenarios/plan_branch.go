package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// DrawSeed draws the plan of a seed that may branch, with bugs switched on. At which instant
// a branch begins is known only after running up to its event, so it does; the plan that
// comes back has it all as data, and needs no seed any more.
func (s *Scenario) DrawSeed(seed Seed, bugs ...string) (*Plan, error) {
	p := s.Draw(seed.Root)
	p.Bugs = append(p.Bugs, bugs...)
	return s.followBranches(p, seed)
}

// followBranches continues the plan of a seed's root.
func (s *Scenario) followBranches(p *Plan, seed Seed) (*Plan, error) {
	if err := s.Admit(p); err != nil {
		return nil, err
	}
	for _, b := range seed.Branches {
		at, ready, err := s.reach(p, b.After)
		if err != nil {
			return nil, fmt.Errorf("seed %v: %w", seed, err)
		}
		p = p.branch(s.Draw(b.Seed), at, ready)
	}
	p.Seed = seed.String()
	return p, s.Admit(p)
}

// reach returns the instant of an event, and that from which the plan's times count.
func (s *Scenario) reach(p *Plan, event uint64) (at, ready clock.Instant, err error) {
	if !s.Exact() {
		return 0, 0, fmt.Errorf("scenario %s has guests, so an event's time may differ between runs, and only deterministic scenarios have seeds that branch; instead, save the plan with run --out and add an interval to its noise", s.Name)
	}
	out, _ := Run(s, p, Options{Until: event})
	if out.Events < event {
		return 0, 0, fmt.Errorf("the run has only %d events, and cannot branch after event %d", out.Events, event)
	}
	if at, ready = clock.Instant(out.VirtualNS), clock.Instant(out.Start.ReadyNS); p.FromReady && ready == 0 && out.Start.Note == "" {
		ready = at + 1 // it is not ready yet, so nothing of the plan has begun
	}
	return at, ready, nil
}

// Branch returns a plan that is p up to and with an instant, and has the noise, and what has
// not begun by then, of another. Faults keep their places, which their events are named by:
// drawn faults are in the order of time.
func (p *Plan) Branch(other *Plan, at clock.Instant) *Plan { return p.branch(other, at, 0) }

// branch is Branch for a plan whose faults and operations count from ready. Its noise counts from the start of the run.
func (p *Plan) branch(other *Plan, at, ready clock.Instant) *Plan {
	q := *p
	from := clock.Span(at) + 1
	q.Noise = append(p.Noise.before(from), NoiseInterval{From: from, Key: other.Noise[0].Key})
	from -= clock.Span(ready)
	fits := p.Workload == "" || other.Servers <= p.Servers // or its faults may select a server that p does not have
	q.Faults, q.Ops = []fault.Clause{}, []workloads.Op{}
	for _, c := range p.Faults {
		if c.At < from {
			q.Faults = append(q.Faults, c)
		}
	}
	for _, c := range other.Faults {
		if c.At >= from && fits {
			q.Faults = append(q.Faults, c)
		}
	}
	if from <= p.Duration && fits {
		q.Lasting = other.Lasting
	}
	if p.sameWorkload(other) {
		q.takeOps(p.Ops, other.Ops, from)
	} else {
		q.Ops = append(q.Ops, p.Ops...)
	}
	return &q
}

// sameWorkload reports whether the operations of another plan mean the same in p. A workload draws them for the plan's settings,
// and its checkers expect one instance of its recipe, in one directory.
func (p *Plan) sameWorkload(other *Plan) bool {
	return p.Workload == "" ||
		p.Workload == other.Workload && p.Party == other.Party && p.Modes == other.Modes && slices.Equal(p.Idle, other.Idle) && p.sharesPath(other)
}

func (p *Plan) sharesPath(other *Plan) bool {
	return slices.ContainsFunc(p.Ops, func(a workloads.Op) bool {
		return slices.ContainsFunc(other.Ops, func(b workloads.Op) bool { return a.Path == b.Path })
	})
}

// before returns the intervals that begin before an instant. One that begins just then was
// branched away from before its first event.
func (n Noise) before(at clock.Span) (kept Noise) {
	for _, x := range n {
		if x.From < at {
			kept = append(kept, x)
		}
	}
	return kept
}

// ranFast reports whether the client's clock has run fast: it may have begun operations
// whose time, by the world's clock, has not come.
func (p *Plan) ranFast(client int, before clock.Span) bool {
	return slices.ContainsFunc(p.Faults, func(c fault.Clause) bool {
		custom := c.Kind != fault.ClockRate // and may run it at any rate
		return slices.Contains(c.Kind.Like(), fault.ClockRate) && (custom || c.Percent > 100) && c.At < before && (c.Who == fault.Client(client) || c.Who == fault.It())
	})
}

// takeOps joins the operations of one plan with the later ones of another, by client. Where every drawn write has a value of
// its own, checkers count on it, so one that would write such a value again is left out. To give it another would take
// knowing what its program reads there: a number, a user, a vote.
func (p *Plan) takeOps(earlier, later []workloads.Op, from clock.Span) {
	written := map[string]bool{}
	for _, op := range earlier {
		if op.At < from || p.ranFast(op.Client, from) {
			p.Ops, written[nameOf(op)] = append(p.Ops, op), true
		}
	}
	drawn := map[string]int{}
	for _, op := range later {
		drawn[nameOf(op)]++
	}
	for _, op := range later {
		again := op.Value != "" && drawn[nameOf(op)] == 1 && written[nameOf(op)]
		if op.At >= from && !again && !p.ranFast(op.Client, from) {
			p.Ops = append(p.Ops, op)
		}
	}
	sorting.Stable(p.Ops, func(a, b workloads.Op) int { return a.Client - b.Client })
}

// nameOf is what tells a write from others: the first word of its value. More may follow, such as the rank of an element.
func nameOf(op workloads.Op) string {
	name, _, _ := strings.Cut(op.Value, " ")
	return name
}
