package neighbors

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Limits keep the faults of a neighbor within what the scenario itself draws.
type Limits struct {
	From   clock.Span `json:"from"` // faults begin between From and Until
	Until  clock.Span `json:"until"`
	Faults int        `json:"faults"` // the most that are drawn for one plan
}

const (
	// sampledSeeds are drawn to learn how many faults a scenario has at most: its patterns add to those of its fault set.
	sampledSeeds = 16
	mostFaults   = 40
	// nearbyEvents is how far the count of a trigger moves. An edit adds or removes a few requests or writes.
	nearbyEvents = 4
	millisecond  = clock.Span(time.Millisecond)
)

// survey returns the limits of a scenario, and the patterns that it often draws.
func survey(s *scenarios.Scenario) (l Limits, patterns map[string]bool) {
	l = Limits{From: clock.Span(s.Faults.From), Until: clock.Span(s.Faults.Until), Faults: s.Faults.Max}
	patterns = map[string]bool{}
	for seed := uint64(1); seed <= sampledSeeds; seed++ {
		drawn := slices.DeleteFunc(s.Draw(seed).Faults, func(c fault.Clause) bool { return c.Pattern == "" })
		l.Faults = max(l.Faults, len(drawn))
		for _, c := range drawn {
			patterns[c.Pattern] = true
		}
	}
	return l, patterns
}

// withoutRevoked leaves out the opt-in faults whose pattern is no longer drawn. The gate takes each for requested.
func withoutRevoked(faults []fault.Clause, patterns map[string]bool) []fault.Clause {
	return slices.DeleteFunc(slices.Clone(faults), func(c fault.Clause) bool {
		optIn := c.NeedsOwnClient() || c.Kind == fault.Move || c.Kind.LosesData()
		return optIn && c.Pattern != "" && !patterns[c.Pattern]
	})
}

// moveFaults returns the plan's faults, with the movable ones replaced by what move makes of them.
func (n *Set) moveFaults(key rng.Key, move func(rng.Key, []fault.Clause) []fault.Clause) []fault.Clause {
	var all, group []fault.Clause
	for i, c := range n.plan.Faults {
		if !n.movable(c) {
			all = append(all, c)
			continue
		}
		if c.Waits() && slices.Contains(n.unfired, c.String()) && key.Of("untriggered").Chance(2, 3) {
			c = n.untriggered(key.Int(uint64(i)), c)
		}
		if key.Of("full length").Chance(1, 2) {
			c.For = n.fullLength(c)
		}
		group = append(group, c)
	}
	all = append(all, move(key, group)...)
	sorting.Stable(all, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
	return all
}

// untriggered returns the fault at an instant, for a program that may no longer have the event that it waited for.
func (n *Set) untriggered(key rng.Key, c fault.Clause) fault.Clause {
	timed := c
	timed.On, timed.Of, timed.Nth, timed.Request = "", fault.Who{}, 0, ""
	timed.At = max(c.At, n.limits.From)
	if c.Who == fault.It() {
		timed.Who = n.hostOf(key, c)
	}
	if timed.Validate() != nil {
		return c
	}
	return timed
}

// hostOf returns a host that could have triggered the fault.
func (n *Set) hostOf(key rng.Key, c fault.Clause) fault.Who {
	ofClients := func(e fault.Event) bool { return e.Name == c.On && e.By == fault.AClient }
	switch {
	case c.Of != (fault.Who{}) && c.Of != fault.NewLeader() && c.Of != fault.Restarted():
		return c.Of
	case slices.ContainsFunc(fault.Events(), ofClients):
		return fault.Client(1 + int(key.Below(uint64(max(1, n.plan.Clients)))))
	}
	return fault.Server(1 + int(key.Below(uint64(n.plan.Servers))))
}

// fullLength returns how long the fault may have lasted before shrinking, which leaves it barely long enough.
func (n *Set) fullLength(c fault.Clause) clock.Span {
	if n.original == nil {
		return c.For
	}
	for _, drawn := range n.original.Faults {
		isOtherStop := c.Kind == fault.Stop && drawn.Request != c.Request
		if drawn.Kind == c.Kind && !isOtherStop && drawn.Pattern == c.Pattern && drawn.Scaled == c.Scaled && drawn.For >= c.For {
			return drawn.For
		}
	}
	return c.For
}

// shift moves the faults together by up to half a second, and their triggers by a few events. It finds a failure again that
// needs something which happens only once, such as the first write.
func (n *Set) shift(key rng.Key, group []fault.Clause) []fault.Clause {
	reach := 4 * millisecond << key.Of("reach").Below(8)
	by := between(key.Of("by"), -reach, reach)
	for i, c := range group {
		if c.Waits() {
			group[i].Nth = int(key.Of("nth").Int(uint64(i)).Between(int64(max(1, c.Nth-nearbyEvents)), int64(c.Nth+nearbyEvents)))
		} else { // one that is outside the limits already gets no further from them
			group[i].At = min(max(c.At+by, min(c.At, n.limits.From)), max(c.At, n.limits.Until))
		}
	}
	return group
}

// repeat divides the time for faults into equal slots, and puts a copy of the group at a random place in each.
func (n *Set) repeat(key rng.Key, group []fault.Clause) (all []fault.Clause) {
	first, lastStart, length := extent(group)
	window := min(n.limits.Until, n.loaded.Duration-millisecond) - n.limits.From
	if lastStart > window {
		return group
	}
	recovery := between(key.Of("recovery"), 300*millisecond, 900*millisecond)
	copies := max(1, min(n.mostCopies(group), int(window/(length+recovery))))
	slot := window / clock.Span(copies) / millisecond * millisecond
	slack := slot - length
	if copies == 1 { // like any drawn fault, it need only begin in the window
		slack = min(window-lastStart, n.loaded.Duration-n.limits.From-length)
	}
	for k := range copies {
		key := key.Of("copy").Int(uint64(k))
		start := n.limits.From + clock.Span(k)*slot + between(key, 0, max(0, slack))
		for i, c := range group {
			c.At = start + max(0, c.At-first)
			if c.Waits() { // it now counts from the start of its copy
				c.Nth = 1 + int(key.Int(uint64(i)).Below(uint64(min(c.Nth+1, 2*nearbyEvents))))
			}
			all = append(all, c)
		}
	}
	return all
}

// mostCopies is 1 if the effects of a fault may add up: a system that survives it once need not survive it ten times.
func (n *Set) mostCopies(group []fault.Clause) int {
	addsUp := func(c fault.Clause) bool {
		clocks := []fault.Kind{fault.ClockJump, fault.ClockStep, fault.ClockRate, fault.ClockFreeze}
		return c.Kind.Foreign() || c.Kind.Damages() || c.Kind == fault.Move || slices.Contains(clocks, c.Kind)
	}
	if slices.ContainsFunc(group, addsUp) {
		return 1
	}
	return min(n.limits.Faults, mostFaults) / len(group)
}

// extent returns when the first fault begins, and how much later the last one begins and the last one ends. A fault that waits
// from the start of the run has no known time, and goes with the first.
func extent(group []fault.Clause) (first, lastStart, length clock.Span) {
	for _, c := range group {
		if c.At > 0 && (first == 0 || c.At < first) {
			first = c.At
		}
	}
	for _, c := range group {
		start := max(0, c.At-first)
		lastStart, length = max(lastStart, start), max(length, start+c.For)
	}
	return first, lastStart, length
}

// between draws whole milliseconds, because people read plans.
func between(key rng.Key, low, high clock.Span) clock.Span {
	return clock.Span(key.Between(int64(low/millisecond), int64(high/millisecond))) * millisecond
}
