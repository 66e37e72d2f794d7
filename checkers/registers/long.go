package registers

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// longHistory is the number of operations above which Porcupine's quadratic memory matters.
const longHistory = 2000

// bySize uses Porcupine for short histories, where reports also draw its search, and package linearize for long ones
// and for those that Porcupine cannot decide.
type bySize struct{ *linear.Model }

func (m bySize) Check(l *history.Log) outcome.Check {
	c := m.search(l)
	for i := 0; i < len(c.Findings) && l.End != nil; i++ { // only a simulated run has an end, and a timeline to go with a headline
		c.Findings[i].Headline = headline(l, c.Findings[i])
	}
	return c
}

func (m bySize) search(l *history.Log) outcome.Check {
	if len(l.Ops) <= longHistory {
		if c := m.Model.Check(l); c.Verdict != outcome.Unknown {
			return c
		}
	}
	return checkers.New(Rule.Checker, []checkers.Rule{Rule}, examineLong).Check(l)
}

func examineLong(e *checkers.Evidence, r *checkers.Result) {
	var names []string
	byName := map[string][]*history.Op{}
	for i := range e.Ops {
		if op := &e.Ops[i]; stepOf(op) != nil {
			if byName[op.Name] == nil {
				names = append(names, op.Name)
			}
			byName[op.Name] = append(byName[op.Name], op)
		}
	}
	for _, name := range names {
		ops := byName[name]
		accesses, busyUntil := make([]linearize.Access, len(ops)), uint64(0)
		for i, op := range ops {
			a := linearize.Access{Call: op.Call, Writes: op.Kind != edn.RegisterRead, New: written(op)}
			if a.Old, a.Reads = observed(op); op.Status == history.OK {
				a.Return = op.Return
				r.Examined(1)
			}
			if op.Call < busyUntil {
				r.Threat(Rule.Threat, 1)
			}
			accesses[i], busyUntil = a, max(busyUntil, op.Return)
		}
		report(r, linearize.Register(accesses, nil), ops)
	}
}

func report(r *checkers.Result, result linearize.Result, ops []*history.Op) {
	if result.Verdict == linearize.Linearizable {
		return
	}
	op := ops[result.Stuck]
	if result.Verdict == linearize.Undecided {
		r.Undecided("too many operations on " + op.Name + " are concurrent or indeterminate")
		return
	}
	evidence := []uint64{op.Call}
	if result.Last >= 0 {
		evidence = append(evidence, ops[result.Last].Call)
	}
	r.Find(Rule.ID, string(op.Kind), outcome.Bug, evidence, "%q of %s on %s (%q) at %s fits no order of the operations before it",
		op.Kind, r.HostName(op.Client), op.Name, op.Text, checkers.When(op))
}
