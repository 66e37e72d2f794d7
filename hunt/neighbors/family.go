package neighbors

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Family is one way to make neighbors. Each neighbor also has its own timing seed. Saved plans store these names.
type Family string

// The families. All but Timings run under the original load: the clients, operations and duration before shrinking.
const (
	Repeated Family = "repeated" // the faults at other times, as often as they fit
	Longer   Family = "longer"   // a longer run of a plan that has neither faults nor operations
	Unshrunk Family = "unshrunk" // the plan as the hunt drew it
	Shifted  Family = "shifted"  // the faults a little earlier or later
	Loaded   Family = "loaded"   // the faults as they are
	Timings  Family = "timings"  // the saved plan itself
)

// longerBy is the factor by which Longer extends a run.
const longerBy = 4

// perRoot is how many neighbors of a family share a start-up of real processes. A new one costs a snapshot, but a failure may
// depend on it. A family that fails often needs only one.
const perRoot = enoughNeeded

// Set is the neighbors of one plan.
type Set struct {
	scenario *scenarios.Scenario // nil if only the workers know it
	plan     *scenarios.Plan
	original *scenarios.Plan // nil if it is unknown, or the scenario no longer admits it
	loaded   *scenarios.Plan // the plan's faults under the original load
	stored   *Stored         // may be nil
	limits   Limits
	unfired  []string // the faults that did not fire in the plan's own run
}

// Of returns the neighbors of a plan. The scenario and stored may be nil. Unfired has the text of the plan's faults that no
// longer fire; most neighbors that move those do without their triggers.
func Of(s *scenarios.Scenario, p *scenarios.Plan, stored *Stored, unfired []string) *Set {
	n := &Set{plan: p, stored: stored, unfired: unfired}
	if stored != nil {
		n.limits = stored.Limits
	}
	var patterns map[string]bool
	if s != nil && s.Test == nil {
		n.scenario = s
		n.limits, patterns = survey(s)
	}
	if stored.Unshrunk() != nil {
		original := *stored.Original
		original.Scenario = p.Scenario // the test may have been renamed
		original.Faults = withoutRevoked(original.Faults, patterns)
		n.original = n.allowed(&original)
	}
	n.loaded = n.underLoad()
	return n
}

// underLoad returns the plan's faults with what else shrinking has removed, as far as that is known.
func (n *Set) underLoad() *scenarios.Plan {
	q := *n.plan
	if n.original != nil {
		q = *n.original
		q.Faults, q.Lasting, q.Noise = n.plan.Faults, n.plan.Lasting, n.plan.Noise
	} else if n.scenario != nil {
		q.Duration = max(q.Duration, clock.Span(n.scenario.Duration))
	}
	return &q
}

// RedrawLoad takes the load from the plan's seed, if the original is unknown. The plan must be as it was saved: whoever edits
// its clients or operations means them.
func (n *Set) RedrawLoad() {
	seed, err := strconv.ParseUint(n.plan.Seed, 10, 64)
	if err != nil || n.original != nil || n.scenario == nil || len(n.scenario.Workloads) > 0 { // their operations depend on settings
		return
	}
	drawn, q := n.scenario.Draw(seed), *n.loaded
	q.Ops, q.Idle = drawn.Ops, drawn.Idle
	if n.scenario.Admit(&q) == nil {
		n.loaded = &q
	}
}

// HasOriginal reports whether the plan before shrinking is known, and can still run.
func (n *Set) HasOriginal() bool { return n.original != nil }

// families returns those that apply and differ from each other. The less one depends on the instants at which the program
// acts, the earlier it is.
func (n *Set) families() (all []Family) {
	add := func(f Family, applies bool) {
		if applies {
			all = append(all, f)
		}
	}
	movable := slices.ContainsFunc(n.plan.Faults, n.movable)
	add(Repeated, movable)
	add(Longer, len(n.plan.Faults) == 0 && len(n.loaded.Ops) == 0)
	// Only the scenario can say whether the faults that shrinking removed are still allowed.
	add(Unshrunk, n.original != nil && n.scenario != nil && n.limits.Faults > 0 && !slices.Equal(n.original.Faults, n.plan.Faults))
	add(Shifted, movable)
	add(Loaded, !bytes.Equal(n.loaded.Compact(), n.plan.Compact()))
	return append(all, Timings)
}

// draw returns neighbor i of a family, or nil if the scenario does not admit it.
func (n *Set) draw(f Family, i int) *scenarios.Plan {
	key := series.Of(string(f)).Int(uint64(i))
	q := *n.loaded
	switch f {
	case Repeated:
		q.Faults = n.moveFaults(key, n.repeat)
	case Shifted:
		q.Faults = n.moveFaults(key, n.shift)
	case Longer:
		q.Duration *= longerBy
	case Unshrunk:
		q = *n.original
	case Timings:
		q = *n.plan
		q.Checkout = n.loaded.Checkout // only an exact replay needs the saved one, which takes a start-up of its own
	}
	q.Noise = scenarios.Noise{{Key: key.Of("noise").Uint64()}}
	if q.Root != nil && i >= perRoot {
		root := *q.Root
		root.Noise = rng.New(root.Noise).Int(uint64(i / perRoot)).Uint64()
		q.Root = &root
	}
	return n.allowed(&q)
}

// allowed passes a plan through the gate of the scenario, as if it had been drawn today. It returns nil if that cannot run it.
func (n *Set) allowed(p *scenarios.Plan) *scenarios.Plan {
	if p.Validate() != nil {
		return nil
	}
	if n.scenario == nil {
		return p
	}
	n.scenario.Restrict(p)
	if n.scenario.Admit(p) != nil {
		return nil
	}
	return p
}

// movable reports whether a hunt could have drawn the fault at another time. A scripted fault happens when its author said.
func (n *Set) movable(c fault.Clause) bool {
	switch {
	case n.limits.Faults == 0 || c.Kind.LosesData(): // the time of a backup counts back from its fault
		return false
	case c.Kind == fault.SlowThread, c.Kind == fault.LostReply: // its point says when it happens
		return false
	case c.Pattern != "":
		return true
	case n.scenario == nil:
		return false
	}
	set := n.scenario.Faults // older plans name no patterns
	return set.Max > 0 && slices.Contains(set.Kinds, c.Kind) && (!set.ClientsOnly || c.Who.Kind == fault.Client(1).Kind)
}
