package calls

import "github.com/zoobreak/zoobreak/clock"

// Two replies to a write leave its meaning open: 202, which promises nothing, and a 302 that may lead to the same server. A server
// may have no other way to a success, though, and then no call would ever count. After a streak, it is taken at its word.
//
// If a call has other successes too, its 202 counts provisionally. It shows that the server is up, but proves no loss.

// doubtedStreak is how many replies must all be doubted before a server is taken to have no other.
const doubtedStreak = 5

// acceptance has the replies to one kind of call.
type acceptance struct {
	accepted, redirected int  // with 202, and with such a 302
	confirmed            bool // a reply that is not in doubt was a success
}

// Provisional identifies a call that a 202 has acknowledged provisionally.
type Provisional struct {
	Address string // of the client
	Began   clock.Instant
}

func (r *Run) acceptanceOf(call string) *acceptance {
	if r.acceptances == nil {
		r.acceptances = map[string]*acceptance{}
	}
	if r.acceptances[call] == nil {
		r.acceptances[call] = &acceptance{}
	}
	return r.acceptances[call]
}

// trusts202 counts a reply of 202, and reports whether it acknowledges its call.
func (a *attempt) trusts202() bool {
	r, seen := a.run, a.run.acceptanceOf(a.name())
	seen.accepted++
	switch {
	case !seen.confirmed && seen.accepted > doubtedStreak:
		r.trusted202 = a.name()
		return true
	case !seen.confirmed || r.Strict || returnsValues(a.name()):
		return false
	}
	if r.provisional == nil {
		r.provisional = map[Provisional]bool{}
	}
	r.provisional[Provisional{a.host.Address, a.began}], a.provisional = true, true
	return true
}

// trusts302 counts a redirect that may lead to the same server, and reports whether to follow it.
func (a *attempt) trusts302() bool {
	seen := a.run.acceptanceOf(a.name())
	seen.redirected++
	a.doubted = !a.run.Strict && !seen.confirmed && seen.redirected > doubtedStreak
	return a.doubted
}

// Trusted202 returns a call that only a 202 has acknowledged, although the file does not list that status, or "". R may be nil.
func (r *Run) Trusted202() string {
	if r == nil {
		return ""
	}
	return r.trusted202
}

// Provisional returns the calls that were acknowledged provisionally. R may be nil.
func (r *Run) Provisional() map[Provisional]bool {
	if r == nil {
		return nil
	}
	return r.provisional
}
