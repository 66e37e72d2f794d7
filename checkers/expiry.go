package checkers

import "github.com/zoobreak/zoobreak/internal/histories/held"

// LeaseExpired takes the place of a lock rule's Threat in a history that has leases and no sessions.
const LeaseExpired = "lease expired while held"

// locks returns the index of all Holds.
func (e *Evidence) locks() *held.Index {
	if e.lockIndex == nil {
		var holds []*held.Hold
		for _, h := range e.Holds() {
			holds = append(holds, (*held.Hold)(h))
		}
		e.lockIndex = held.NewIndex(e.Log, e.Lost, holds)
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
