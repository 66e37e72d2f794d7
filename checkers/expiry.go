package checkers

import (
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
)

// LeaseExpired takes the place of a lock rule's Threat in a history that has leases and no sessions.
const LeaseExpired = "lease expired while held"

// countExpiries counts the precondition of the lock rules, under the name that fits the service.
func (e *Evidence) countExpiries(r *Result) {
	threat := lostWhileHeld
	if e.index().OnLeases() {
		delete(r.check.Threats, lostWhileHeld)
		threat = LeaseExpired
	}
	r.Threat(threat, e.index().LostLocks())
}

// show records two holders as a finding, or counts them under their excuse.
func (r *Result) show(rule string, e excuses.Excuse, text string) {
	if class, found := e.Class(); found {
		r.Find(rule, e.Shape, class, e.Proof, "%s%s", text, e.How)
	} else {
		e.Count(&r.Excused, rule, text+e.How, e.Proof)
	}
}
