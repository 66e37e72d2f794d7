package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// isDeadline reports whether a fact is the end of the time that a run gives its programs.
func isDeadline(f *history.Fact) bool {
	switch f.Kind {
	case history.Settled, history.Census, history.ProgressAwaited, history.RecoveryOverdue, factkind.FlowsAwaited, factkind.PropertiesAwaited,
		factkind.HabitsAwaited:
		return true
	}
	return false
}

// withoutBookkeeping drops the steps in which the simulator stops waiting. If the evidence ends with one, that step says
// what is still wrong instead.
func (n *narrator) withoutBookkeeping(events []event) (kept []event) {
	for _, e := range events {
		switch f := n.factOf(e); {
		case f == nil || !isDeadline(f):
		case !e.Contradiction || f.Seq != n.places[len(n.places)-1]:
			continue
		default:
			e.Step = n.words.overdueStep(f, n.proof)
			e.Contradiction = true
		}
		kept = append(kept, e)
	}
	return kept
}

// overdueStep says what is still so at a deadline, by the last declaration in the evidence.
func (w wording) overdueStep(deadline *history.Fact, evidence []*history.Fact) Step {
	s := Step{At: deadline.At, Actor: actor.Actor{Kind: actor.Faults}, Who: "the failure", Text: "still lasts, and the wait for its end is over"}
	if deadline.Kind == history.RecoveryOverdue {
		s.Who, s.Text = "the service", "has still not recovered"
		return s
	}
	if deadline.Kind == factkind.HabitsAwaited {
		s.Who, s.Text = "the habit", "has still not come back"
		return s
	}
	for _, f := range slices.Backward(evidence) {
		path := name(string(f.Path))
		still := func(text string) Step { return processStep(f.Client, deadline.At, "still "+text) }
		switch f.Kind {
		case history.DeclaredData, history.DeclaredChildren:
			return still(w.factText(f))
		case history.DeclaredRegistered:
			return still("does not have exactly one node at " + path)
		case history.AcquireBegan:
			return still("waits for " + path)
		case factkind.DeclaredArrived, factkind.DeclaredLeaving:
			s.Who, s.Text = "a party", "still waits at the barrier "+path
			return s
		case factkind.DeclaredWithin:
			s.Who, s.Text = "what was due", "has still not happened"
			return s
		case factkind.DeclaredEnqueued:
			s.Who, s.Text = "the item", "is still not processed"
			return s
		}
	}
	return s
}
