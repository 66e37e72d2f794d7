package linear

import (
	"io"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Exhibit is one object of a history, ready to be drawn.
type Exhibit struct {
	Model, Object string
	Verdict       outcome.Verdict // Pass: its steps have an order; Fail: they have none
	Draw          func(io.Writer, []Annotation) error

	evidence, steps int
}

// Annotation is something that went on beside the steps, between two positions of the log.
type Annotation struct {
	Lane, Text, Details string
	From, To            uint64
}

// userModel is the checker of a test's own Porcupine model. Its counterexample comes before any other object.
type userModel interface {
	Counterexample(*history.Log) (Exhibit, bool)
}

// Choose returns the object that says most about a finding: one without an order before one that has some, then the one
// with most of the evidence among its steps, then the busiest. Checkers that are no Model are passed over.
func Choose(models []checkers.Checker, l *history.Log, evidence []uint64) (best Exhibit, ok bool) {
	var all []Exhibit
	for _, c := range models {
		if m, is := c.(userModel); is {
			if x, found := m.Counterexample(l); found {
				return x, true
			}
		}
		if m, is := c.(interface {
			exhibits(*history.Log, []uint64) []Exhibit
		}); is {
			all = append(all, m.exhibits(l, evidence)...)
		}
	}
	if len(all) == 0 {
		return best, false
	}
	return slices.MaxFunc(all, func(a, b Exhibit) int { return slices.Compare(a.rank(), b.rank()) }), true
}

func (x Exhibit) rank() []int {
	if x.Verdict == outcome.Fail {
		return []int{1, x.evidence, -x.steps} // the shorter refutation is the easier to read
	}
	return []int{0, x.evidence, x.steps}
}

var verdicts = [...]outcome.Verdict{ordered: outcome.Pass, unordered: outcome.Fail, exhausted: outcome.Unknown}

func (m *Model) exhibits(l *history.Log, evidence []uint64) (all []Exhibit) {
	objects, _ := m.objects(l) // a log that is not valid has none
	for _, o := range objects {
		if told, _ := o.count(); told == 0 || len(o.Steps) > mostSteps {
			continue
		}
		x := Exhibit{Model: m.Name(), Object: o.Name, Verdict: verdicts[search(o.Initial, o.inOrder(), stepBudget)], Draw: o.draw, steps: len(o.Steps)}
		for _, s := range o.Steps {
			if slices.Contains(evidence, s.Call) {
				x.evidence++
			}
		}
		all = append(all, x)
	}
	return all
}

// beside returns the annotations as Porcupine takes them, without what was over before the first step.
func beside(first uint64, notes []Annotation) (all []porcupine.Annotation) {
	for _, a := range notes {
		if a.To >= first {
			all = append(all, porcupine.Annotation{Tag: a.Lane, Start: int64(max(a.From, first)), End: int64(a.To), Description: a.Text, Details: a.Details})
		}
	}
	return all
}
