package guarantees

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// checkLinearizable checks that all responses, with their revisions, fit one sequential store. It first looks for a
// contradiction between two operations, which makes a clearer report than a failed search.
func (x *run) checkLinearizable() {
	if x.refusedWriteShows() || x.revisionGoesBack() || x.revisionMadeTwice() {
		return
	}
	switch s := newSearch(x); {
	case s.linearizable():
	case s.steps > maxSteps:
		x.Undecided("the search for a linearization reached its limit of steps")
	default:
		c := s.blocker()
		x.report(linearizableRule, "no order explains a "+c.Name, "no order of the operations explains that %s returned %s", c, c.Result)
	}
}

func (x *run) refusedWriteShows() bool {
	refused := map[string]*call{} // by value
	for _, c := range x.calls {
		if c.Status == history.Fail && c.in.Value != "" {
			refused[c.in.Value] = c
		}
		shows := func(value string, revision int64) bool {
			w := refused[value]
			if w != nil {
				x.report(linearizableRule, "a refused write took effect", "%s failed with %q, but %s shows it at revision %d", w, w.Error, c, revision)
			}
			return w != nil
		}
		if slices.ContainsFunc(c.out.KVs, func(kv KeyValue) bool { return shows(kv.Value, kv.Mod) }) ||
			slices.ContainsFunc(c.out.Events, func(e Event) bool { return shows(e.Value, e.Revision) }) {
			return true
		}
	}
	return false
}

func (x *run) revisionGoesBack() bool {
	calls := x.answered()
	returns := slices.SortedFunc(slices.Values(calls), byReturn)
	var highest *call // of those that returned before c was called
	for _, c := range calls {
		for ; returns[0].Return < c.Call; returns = returns[1:] {
			if highest == nil || returns[0].out.Revision > highest.out.Revision {
				highest = returns[0]
			}
		}
		if highest != nil && c.out.Revision < highest.out.Revision {
			x.report(linearizableRule, "revision went back", "%s returned revision %d, and afterwards %s returned revision %d", highest, highest.out.Revision, c, c.out.Revision)
			return true
		}
	}
	return false
}

func (x *run) revisionMadeTwice() bool {
	for _, c := range x.answered() {
		if first := x.changes[c.out.Revision].source; len(c.out.Events) > 0 && first != c {
			x.report(linearizableRule, "revision made twice", "both %s and %s made revision %d", first, c, c.out.Revision)
			return true
		}
	}
	return false
}

// answered returns the linearizable operations that succeeded, in the order of their calls.
func (x *run) answered() []*call {
	return slices.DeleteFunc(slices.Clone(x.calls), func(c *call) bool { return !c.ok() || !c.linearizable() })
}

func byReturn(a, b *call) int { return cmp.Compare(a.Return, b.Return) }
