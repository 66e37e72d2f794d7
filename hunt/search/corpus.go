package search

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
)

// corpus is the plans that came to something new.
type corpus struct {
	reached map[string]map[uint64]bool // by scenario
	kept    map[string][]*entry
	swept   map[string]*sweep // the run whose events are crashed at
	code    codeMap
}

// entry is one of them.
type entry struct {
	plan  *scenarios.Plan
	at    []clock.Span // when it came to what was new, in the time of the plan
	ready clock.Span   // see Seen
	tried int
	paid  int // how many new things its changes came to
}

func newCorpus() *corpus {
	return &corpus{reached: map[string]map[uint64]bool{}, kept: map[string][]*entry{}, swept: map[string]*sweep{}}
}

// most is how many plans are kept of a scenario; older ones go.
const most = 200

// learn takes in what came of a run, and returns how much of it was new.
func (c *corpus) learn(t Try, s Seen) int {
	c.code.learn(t, s.Code)
	name := t.Scenario.Name
	reached := c.reached[name]
	if reached == nil {
		reached = map[uint64]bool{}
		c.reached[name] = reached
	}
	e := &entry{plan: t.Plan, ready: s.Ready}
	for _, x := range append(s.States, ofMarks(s.Marks)...) {
		if !reached[x.ID] {
			reached[x.ID] = true
			e.at = append(e.at, max(0, x.At-s.Ready))
		}
	}
	if t.from != nil {
		t.from.paid += len(e.at)
	}
	if t.Sweep && c.swept[name].done() {
		c.swept[name] = newSweep(t, s, c.swept[name])
	}
	if len(e.at) > 0 {
		c.kept[name] = append(c.kept[name], e)
		c.kept[name] = c.kept[name][max(0, len(c.kept[name])-most):]
	}
	return len(e.at)
}

// ofMarks makes states of the rare branches that a run has reached, once, several times and often. When is not known.
func ofMarks(marks map[string]int) (all []coverage.State) {
	for name, n := range marks { //tidy:order-free a set
		for often := uint64(0); n > 0 && often < 3; often, n = often+1, n/4 {
			all = append(all, coverage.State{ID: rng.New(often).Of(name).Uint64()})
		}
	}
	return all
}

// make makes a plan of what is known, in the way of a strategy, if there is anything.
func (c *corpus) make(d deck, way string, s *scenarios.Scenario, key rng.Key) (t Try, ok bool) {
	t = Try{Scenario: s, By: way}
	if way == Crashes {
		if t.Plan = c.swept[s.Name].crash(s, key); t.Plan == nil {
			return t, false
		}
		t.Plan.Seed = by(way, t.Plan.Seed)
		s.Restrict(t.Plan)
		return t, t.Plan.Validate() == nil
	}
	var parent *scenarios.Plan
	var at, ready clock.Span
	if c.code.known() && key.Of("by code").Chance(3, 4) {
		parent = c.code.pick(s, key.Of("feature"))
	}
	if parent != nil {
		at = eventful(parent, key.Of("at"))
	} else if t.from = c.pick(s, key.Of("entry")); t.from != nil {
		parent, at, ready = t.from.plan, t.from.at[key.Of("at").Below(uint64(len(t.from.at)))], t.from.ready
	} else {
		return t, false
	}
	other := s.Draw(key.Of("other").Uint64())
	switch {
	case way == Branches && at > 0:
		t.Plan = parent.Branch(other, clock.Instant(at))
		t.Plan.Noise = parent.Branch(other, clock.Instant(ready+at)).Noise // which counts from the start of the run
	case t.from == nil && s.Faults.Max > 0 && key.Of("refault").Chance(2, 3):
		t.Plan = refault(s, parent, key)
	default:
		t.Plan = change(parent, other, at, key)
	}
	t.Plan.Seed = by(way, t.Plan.Seed)
	s.Restrict(t.Plan)
	return t, t.Plan.Validate() == nil && s.Admit(t.Plan) == nil
}

// pick returns a plan of the scenario that reached a new state, or nil. It prefers those whose mutations reached more.
func (c *corpus) pick(s *scenarios.Scenario, key rng.Key) *entry {
	all := c.kept[s.Name]
	if len(all) == 0 {
		return nil
	}
	weights := make([]float64, len(all))
	for i, e := range all {
		weights[i] = float64(1+len(e.at)) * float64(1+e.paid) / float64(1+e.tried)
	}
	e := all[choose(key, weights)]
	e.tried++
	return e
}
