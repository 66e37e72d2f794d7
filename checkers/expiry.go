package checkers

import "github.com/zoobreak/zoobreak/checkers/internal/excuses"

// LeaseExpired takes the place of a lock rule's Threat in a history that has leases and no sessions.
const LeaseExpired = "lease expired while held"

// locks returns the index of all Holds.
func (e *Evidence) locks() *excuses.Index {
	if e.lockIndex == nil {
		var holds []*excuses.Hold
		for _, h := range e.Holds() {
			holds = append(holds, (*excuses.Hold)(h))
		}
		e.lockIndex = excuses.NewIndex(e.Log, e.Lost, holds)
	}
	return e.lockIndex
}

// countExpiries counts the precondition of the lock rules, under the name that fits the service.
func (e *Evidence) countExpiries(r *Result) {
	threat := lostWhileHeld
	if e.locks().OnLeases() {
		delete(r.check.Threats, lostWhileHeld)
		threat = LeaseExpired
	}
	r.Threat(threat, e.locks().LostHolds())
}
