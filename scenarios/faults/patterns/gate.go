package patterns

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Gate is what a user allows. Every drawn plan passes it last, so patterns and strategies need not know about it.
type Gate struct {
	Kinds    []fault.Kind // of the fault set
	Listed   bool         // a file lists them, and so rules out the kinds that only patterns draw
	Excluded []fault.Kind
	Actions  []fault.Kind
	// Exposed, if set, are the only hosts that faults may name.
	Exposed *Hosts
	Limits
	// Contract is set for the plans that patterns draw for a user's programs. A strategy, like a request, may go beyond it.
	Contract *Contract
}

// Limits are the times that a test has set for its faults. Its custom faults are its own to limit. Zero is no limit.
type Limits struct {
	Until         clock.Span // the latest start of a fault
	LongestOutage clock.Span // the longest that one lasts
}

// apply shortens a fault to the limits, and reports whether it can begin within them.
func (l Limits) apply(c fault.Clause) (_ fault.Clause, possible bool) {
	if l.Until > 0 && (c.Waits() || c.After > 0) {
		latest := l.Until - lastPart(c)
		if latest <= 0 || latest < c.At {
			return c, false
		}
		c.Before = min(cmp.Or(c.Before, latest), latest)
	}
	if l.LongestOutage > 0 {
		c.For = min(c.For, l.LongestOutage)
		if c.Scaled || c.Kind.IsGraceful() {
			c.AtMost = min(cmp.Or(c.AtMost, l.LongestOutage), l.LongestOutage)
		}
	}
	return c, l.Until == 0 || c.At <= l.Until
}

// lastPart returns how long after its trigger the last part of a stop begins.
func lastPart(c fault.Clause) (after clock.Span) {
	for _, p := range defaults.StopParts(c) {
		after = max(after, p.At)
	}
	return after
}

// Hosts are numbers of servers and of clients.
type Hosts struct{ Servers, Clients []int }

// Pass returns the faults that are allowed, with another host in place of each that is spared. The seed chooses those hosts.
// Passing the result again changes nothing.
func (g Gate) Pass(seed uint64, faults []fault.Clause) []fault.Clause {
	kept := make([]fault.Clause, 0, len(faults))
	for _, c := range faults {
		c, possible := g.spare(seed, c)
		if possible && c.Pattern != "" {
			c, possible = g.Limits.apply(c)
		}
		if possible && g.allows(c) && g.Contract.covers(c) {
			kept = append(kept, c)
		}
	}
	return kept
}

func (g Gate) allows(c fault.Clause) bool {
	isExcluded := func(c fault.Clause) bool { return slices.Contains(g.Excluded, c.Kind) }
	if isExcluded(c) || slices.ContainsFunc(defaults.StopParts(c), isExcluded) {
		return false
	}
	if slices.Contains(g.Kinds, c.Kind) || slices.Contains(g.Actions, c.Kind) {
		return true
	}
	switch p := rowOf(c); {
	case p == custom:
		return true
	case p != nil && p.requests(c) && (c.NeedsOwnClient() || c.Kind.IsOptional()): // a fault set cannot ask for these
		return true
	case g.Listed:
		return false
	case p == nil || p.inStory: // strategies and requests keep to the fault set, whose crash points imply stalls
		return c.Kind == fault.Stall && c.AtCrashPoint()
	}
	return true
}

// spare replaces the spared hosts of a fault. It reports false if no other host can take the place of one.
func (g Gate) spare(seed uint64, c fault.Clause) (_ fault.Clause, possible bool) {
	if g.Exposed == nil || slices.Contains(g.Actions, c.Kind) || c.Kind.IsGraceful() { // an action and a deploy name their roles themselves
		return c, true
	}
	exposed := map[string][]int{fault.Server(1).Kind: g.Exposed.Servers, fault.Client(1).Kind: g.Exposed.Clients}
	possible = len(g.Exposed.Servers) > 0 || c.Who.Kind == fault.Client(1).Kind || c.Who == fault.It()
	replace := func(kind string, index *int) {
		switch others, numbered := exposed[kind]; {
		case !numbered || slices.Contains(others, *index):
		case len(others) == 0:
			possible = false
		default: // always by the same one, so that faults that belong together stay so
			*index = rng.Pick(rng.New(seed).Of("spare").Of(kind).Int(uint64(*index)), others...)
		}
	}
	replace(c.Who.Kind, &c.Who.Index)
	replace(c.Of.Kind, &c.Of.Index)
	replace(c.Who.Link.A.Kind, &c.Who.Link.A.Index)
	replace(c.Who.Link.B.Kind, &c.Who.Link.B.Index)
	return c, possible && c.Validate() == nil // a link may have got the same host at both ends
}
