package reports

import (
	"cmp"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// maxPlanned is the most requests that a timeline about the servers adds to its evidence. Nearly all shrunk plans have fewer.
const maxPlanned = 14

// plannedOps returns what the clients asked for before the last of the evidence. In a shrunk plan each request is needed
// for the failure. A request is shown where it was sent, so that it comes before what it caused.
func (n *narrator) plannedOps() (events []event) {
	calls := map[int]bool{} // clients whose requests are recorded as calls too
	for i := range n.log.Ops {
		calls[n.log.Ops[i].Client] = calls[n.log.Ops[i].Client] || n.log.Ops[i].Kind == history.Call
	}
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		request := op.Kind == history.Call || op.Kind == history.Operation || op.Kind == history.Wire && !calls[op.Client]
		if request && op.Client != 0 && op.Call < n.to && !n.evidence[op.Call] && !n.routineHandshake(i) {
			events = append(events, event{pos: op.Call, rank: context, op: op, Step: opStep(op, op.CallAt, n.words.action(op))})
		}
	}
	// If there are too many, the last writes stay.
	sorting.Stable(events, func(a, b event) int { return cmp.Compare(writeRank(a.op), writeRank(b.op)) })
	return tail(events, maxPlanned)
}

// failedAssertion returns the failed assertion of a server that ended the run, if the finding has no other evidence.
func (n *narrator) failedAssertion() []event {
	end := n.log.End
	if len(n.evidence) > 0 || end == nil || end.Abort == nil || end.Abort.Kind != history.AssertionFailed {
		return nil
	}
	return []event{{pos: n.to, rank: proof, Step: Step{At: end.At, Who: "a server", Text: "fails an assertion", Contradiction: true}}}
}
