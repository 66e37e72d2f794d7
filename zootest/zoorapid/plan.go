package zoorapid

import (
	"cmp"
	"time"

	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Plan draws plans of a scenario: faults from its menu, and some of the operations of a seed. All of them are valid, and those
// that scenarios.Scenario.Draw can draw are among them. Run one with scenarios.Run.
func Plan(s *scenarios.Scenario) *rapid.Generator[*scenarios.Plan] {
	return rapid.Custom(func(t *rapid.T) *scenarios.Plan {
		p := s.Draw(rapid.Uint64Range(1, 1<<32).Draw(t, "seed"))
		p.Faults = []fault.Clause{}
		if len(s.Faults.Kinds) > 0 && s.Faults.Max > 0 {
			p.Faults = rapid.SliceOfN(clause(s.Faults), 0, s.Faults.Max).Draw(t, "faults")
		}
		sorting.Stable(p.Faults, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
		if len(p.Ops) > 0 {
			p.Ops = p.Ops[:rapid.IntRange(0, len(p.Ops)).Draw(t, "operations")]
		}
		if err := s.Admit(p); err != nil {
			panic("zoorapid: a plan that was drawn is not valid: " + err.Error())
		}
		return p
	})
}

// clause draws one fault. Its kind, its time and how long it lasts are rapid's, so that they can shrink.
func clause(menu fault.Menu) *rapid.Generator[fault.Clause] {
	return rapid.Custom(func(t *rapid.T) fault.Clause {
		one := menu
		one.Kinds, one.Max, one.Marks = []fault.Kind{rapid.SampledFrom(menu.Kinds).Draw(t, "kind")}, 1, nil
		c := first(one, rapid.Uint64Range(0, 1<<16).Draw(t, "details"))
		c.At = span(t, "at", menu.From, menu.Until)
		if c.For > 0 {
			c.For = span(t, "for", time.Millisecond, 2*menu.Session)
		}
		return c
	})
}

// first returns the first clause that a menu gives, from a key on: some give none.
func first(menu fault.Menu, key uint64) fault.Clause {
	for k := rng.New(key); ; k = k.Of("next") {
		if all := fault.Draw(k, menu); len(all) > 0 {
			return all[0]
		}
	}
}

// span draws whole milliseconds.
func span(t *rapid.T, name string, from, to time.Duration) clock.Span {
	ms := rapid.Int64Range(from.Milliseconds(), max(from, to).Milliseconds()).Draw(t, name)
	return clock.Span(time.Duration(ms) * time.Millisecond)
}
