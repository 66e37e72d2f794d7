package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// topic is what a finding is about. It decides which events its timeline adds to the evidence.
type topic uint8

const (
	aboutRecipe   topic = iota // a built-in recipe, a limitation of any lock, or the servers: grants, effects and sessions
	aboutOwnLock               // a bug of a user's lock: the same, and what package cause chooses
	aboutProgram               // anything else that a user's program did: what package cause chooses, and its output
	aboutRequests              // the replies of the service: the requests of the plan
	aboutModel                 // the user's model: the same, and which of them overlap
	aboutWorkload              // the values of a ready workload: the writes that other servers took
	aboutObserved              // servers that are observed from outside: their elections and synchronizations
)

// modelRule is the id of the rule that a history is linearizable under the user's model.
const modelRule = "model-linearizable"

func (n *narrator) topicOf(f outcome.Finding) topic {
	hasGuests := slices.ContainsFunc(n.index.Processes, func(p *held.Process) bool { return len(p.Dials) > 0 })
	switch {
	case n.aboutObservedServers():
		return aboutObserved
	case opname.IsChecker(f.Checker):
		return aboutWorkload
	case f.Property != nil || n.citesGuest() || hasGuests && !n.servers && n.onlyRequests():
		return aboutProgram
	case f.Rule == modelRule:
		return aboutModel
	case n.onlyRequests() || n.failedAssertion() != nil || n.hasEvidence(history.Operation):
		return aboutRequests
	case hasGuests && len(n.places) > 0 && !n.servers && f.Class != outcome.Limitation:
		return aboutOwnLock
	}
	return aboutRecipe
}

// citesGuest reports whether the evidence is something that a guest did on its own.
func (n *narrator) citesGuest() bool {
	ofGuest := func(f *history.Fact) bool { return f.Guest != nil && f.Server == 0 && f.Kind != history.LeaseGranted }
	return n.observed() || len(n.stack) > 0 || n.race != nil || slices.ContainsFunc(n.proof, ofGuest)
}

// onlyRequests reports whether there is evidence, and none of it is an operation of a lock or a recipe.
func (n *narrator) onlyRequests() bool {
	return len(n.places) > 0 && !slices.ContainsFunc(n.log.Ops, func(op history.Op) bool {
		return n.evidence[op.Call] && op.Kind != history.Wire && op.Kind != history.Call && op.Kind != history.Event
	})
}
