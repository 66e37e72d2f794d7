package recipes

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

const (
	counterChecker = "recipe-counter"
	valueChecker   = "recipe-value"
	configChecker  = "recipe-config"
	ringChecker    = "recipe-ring"
)

// The rules of what many change.
const (
	CounterRule = "COUNTER"
	ValueRule   = "VALUE"
	ConfigRule  = "CONFIG"
	RingRule    = "RING"
)

var valueRules = []checkers.Rule{
	{ID: CounterRule, Checker: counterChecker, Quote: "A counter is the sum of all acknowledged additions, each counted once, and possibly of those with an unknown outcome.", Class: outcome.Bug, Severity: checkers.Safety, Threat: OutcomeUnknown},
	{ID: ValueRule, Checker: valueChecker, Quote: "A read returns the value of the last write, and a write that definitely failed has no effect.", Class: outcome.Bug, Severity: checkers.Safety, Threat: OutcomeUnknown},
	{ID: ConfigRule, Checker: configChecker, Quote: "A reader gets one complete published configuration.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
	{ID: RingRule, Checker: ringChecker, Quote: "The changes of a transaction become visible together: nodes that form a ring do so at every instant.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
}

func ofValues() []checkers.Checker {
	return []checkers.Checker{Counter(), Value(), Config(), Ring()}
}

// about returns the operations of recipes that have one of the names, those on one subject
// together, and counts what threatens them.
func about(e *checkers.Evidence, r *checkers.Result, names ...string) (all [][]*history.Op) {
	at, busy := map[string]int{}, map[string]uint64{}
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind == history.Call && op.Status == history.Unknown {
			r.Threat(OutcomeUnknown, 1)
		}
		if op.Kind != history.Recipe || !slices.Contains(names, op.Name) {
			continue
		}
		on := Subject(op)
		if _, known := at[on]; !known {
			at[on], all = len(all), append(all, nil)
		}
		if op.Call < busy[on] {
			r.Threat(Contended, 1)
		}
		busy[on] = max(busy[on], checkers.End(op))
		all[at[on]] = append(all[at[on]], op)
	}
	return all
}

// Counter judges counters to which only positive numbers are added.
func Counter() checkers.Checker {
	return checkers.New(counterChecker, of(counterChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, ops := range about(e, r, "add", "sum") {
			c := &counter{Result: r, ops: ops}
			c.goesOn()
			c.addsUp()
			c.addsOnce()
		}
	})
}

// counter is what was asked of one, in the order of the calls.
type counter struct {
	*checkers.Result
	ops []*history.Op
}

// saw returns the sum that an operation has seen, before it added anything itself, and after.
func saw(op *history.Op) (before, after int64) {
	if op.Name == "add" {
		return op.Version - op.Value, op.Version
	}
	return op.Value, op.Value
}

// answered are the operations that succeeded, in the order given.
func (c *counter) answered(order func(a, b *history.Op) int) (all []*history.Op) {
	for _, op := range c.ops {
		if op.Status == history.OK {
			all = append(all, op)
		}
	}
	sorting.Func(all, order)
	return all
}

// goesOn judges that who asks sees at least what was answered to anybody before.
func (c *counter) goesOn() {
	ended := c.answered(func(a, b *history.Op) int { return cmp.Compare(a.Return, b.Return) })
	var least *history.Op // the greatest sum that was answered so far
	for _, op := range c.answered(func(a, b *history.Op) int { return cmp.Compare(a.Call, b.Call) }) {
		c.Examined(1)
		for ; ended[0].Return < op.Call; ended = ended[1:] { // op itself has not ended by then
			if least == nil || sumAfter(ended[0]) > sumAfter(least) {
				least = ended[0]
			}
		}
		if before, _ := saw(op); least != nil && before < sumAfter(least) {
			c.Find(CounterRule, "an addition is lost", outcome.Bug, []uint64{least.Return, op.Return},
				"%s got the sum %d from %s at %s, but a later call of %s saw only %d", checkers.ClientName(least.Client), sumAfter(least), op.Path, least.ReturnAt, checkers.ClientName(op.Client), before)
		}
	}
}

func sumAfter(op *history.Op) int64 { _, after := saw(op); return after }

// addsUp judges that no two additions were made to the same sum.
func (c *counter) addsUp() {
	var last *history.Op
	for _, op := range c.answered(func(a, b *history.Op) int { return cmp.Compare(sumAfter(a), sumAfter(b)) }) {
		if op.Name != "add" {
			continue
		}
		if before, after := saw(op); last != nil && before < last.Version {
			c.Find(CounterRule, "an addition is lost", outcome.Bug, []uint64{last.Return, op.Return},
				"lost update on %[3]s: %[1]s wrote %[2]d, then %[4]s wrote %[5]d based on the stale value %[6]d", checkers.ClientName(last.Client), last.Version, op.Path, checkers.ClientName(op.Client), after, before)
		}
		last = op
	}
}

// addsOnce judges that no sum is greater than all that may have been added by then.
func (c *counter) addsOnce() {
	added, begun := int64(0), c.ops
	for _, op := range c.answered(func(a, b *history.Op) int { return cmp.Compare(a.Return, b.Return) }) {
		for ; len(begun) > 0 && begun[0].Call < op.Return; begun = begun[1:] {
			if begun[0].Name == "add" && begun[0].Status != history.Fail {
				added += begun[0].Value
			}
		}
		if sumAfter(op) > added {
			c.Find(CounterRule, "more than was added", outcome.Bug, []uint64{op.Return},
				"%s got the sum %d from %s at %s, but at most %d can have been added by then", checkers.ClientName(op.Client), sumAfter(op), op.Path, op.ReturnAt, added)
		}
	}
}
