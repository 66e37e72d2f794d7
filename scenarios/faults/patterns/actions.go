package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var actions = &Pattern{
	Name: "actions",
	Summary: "An operator acts once or twice, mostly during a fault of servers or just before one. " +
		"Each of n actions is in 2 of n+2 runs.",
	Needs:     []Need{needsFaults, needsActions},
	Share:     always,
	Requested: true,
	Draw: func(d *Draft) {
		share := Share{2, uint64(len(d.Actions)) + 2} // so that a plan has about two at most
		d.addActions(func(a Action) bool { return d.due(a.Name, share) })
	},
}

func (d *Draft) addActions(due func(Action) bool) {
	for _, a := range d.Actions {
		if !due(a) {
			continue
		}
		key := d.Key.Of(a.Name)
		for i := range 1 + key.Of("count").Below(2) {
			r := drawer{d.Menu, key.Int(i)}
			d.Add(r.action(a, r.momentToAct(d.Faults)))
		}
	}
}

func (d drawer) action(a Action, at clock.Span) fault.Clause {
	return fault.Clause{Kind: a.Kind, Who: rng.Pick(d.key.Of("who"), a.Targets...), At: at}
}

// momentToAct draws when an operator acts: in half of the cases during a fault of servers, often before anyone has noticed
// that, and in a quarter just before one, which then interrupts the action.
func (d drawer) momentToAct(faults []fault.Clause) clock.Span {
	lasting := slices.DeleteFunc(slices.Clone(faults), func(c fault.Clause) bool {
		return c.For == 0 || c.Waits() || c.Who.Kind == fault.Client(1).Kind
	})
	when := d.key.Of("when").Below(4)
	if len(lasting) == 0 || when == 0 {
		return d.instant(d.From, d.Until)
	}
	c := rng.Pick(d.key.Of("fault"), lasting...)
	at := c.At + d.span("after", time.Millisecond, time.Duration(c.For)>>d.key.Of("order").Below(4))
	if when == 1 {
		at = c.At - d.span("before", time.Millisecond, d.Session>>d.key.Of("order").Below(6))
	}
	return min(max(at, clock.Span(d.From)), clock.Span(d.Until))
}

var actionInOutage = &Pattern{
	Name: "action-in-outage",
	Summary: "The run begins with an action, just before or after the leader is isolated, killed or " +
		"paused for 3 to 4 `session_timeout`s. " +
		"No other fault begins until that ends. " +
		"The actions and the outages take turns, and every other outage is a partition before the action.",
	Needs: []Need{needsCluster, needsDefaults, needsActions, needsServers(2)},
	Share: oneIn(3),
	Draw:  openWithAction,
}

// openings are the ways in which an action meets an outage of the leader.
// A partition is the only outage in which both sides go on deciding.
var openings = []struct {
	kind       fault.Kind
	interrupts bool // the outage begins just after the action, and not before it
}{
	{fault.Isolate, false}, {fault.Kill, true},
	{fault.Isolate, false}, {fault.Pause, false},
	{fault.Isolate, false}, {fault.Isolate, true},
	{fault.Isolate, false}, {fault.Kill, false},
}

// openWithAction removes other faults because most systems refuse a switchover or a change of members unless they seem healthy.
// The outage lasts several timeouts, because they add up: a connection must fail before the wait for its peer begins.
func openWithAction(d *Draft) {
	r, n := d.drawer(), uint64(len(d.Actions))
	opening := openings[d.Turn/n%uint64(len(openings))]
	if !d.has(opening.kind) {
		return
	}
	first := r.instant(r.From, min(r.From+r.Session/8, r.Until))
	second := min(first+r.span("gap", time.Millisecond, r.Session/4>>r.key.Of("order").Below(5)), clock.Span(r.Until))
	outage := fault.Clause{Kind: opening.kind, Who: fault.Leader(), At: first, For: r.timeouts("for", 3, 4)}
	action := r.action(d.Actions[d.Turn%n], second)
	if opening.interrupts {
		action.At, outage.At = first, second
	}
	d.Remove(func(c fault.Clause) bool { return c.At < outage.At+outage.For })
	d.Add(outage, action)
}
