package calls

// The status 202 promises nothing, so its outcome is unknown. But a server may have no other reply for a success, and then no
// call would ever count. Its 202 is taken at its word: a pass is true either way, and a failure needs the file's decision.

// acceptedStreak is how many replies must all be 202 before a server is taken to have no other.
const acceptedStreak = 5

// acceptance has the successful replies to one kind of call.
type acceptance struct {
	accepted  int  // with 202
	confirmed bool // with another status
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
func (r *Run) trusts202(call string) bool {
	a := r.acceptanceOf(call)
	a.accepted++
	if a.confirmed || a.accepted <= acceptedStreak {
		return false
	}
	r.trusted202 = call
	return true
}

// Trusted202 returns a call that only a 202 has acknowledged, although the file does not list that status, or "". R may be nil.
func (r *Run) Trusted202() string {
	if r == nil {
		return ""
	}
	return r.trusted202
}
