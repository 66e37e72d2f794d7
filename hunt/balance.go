package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// The entries of a seed's runs reach the summary apart from its findings and warnings. An entry counts as reported or accepted
// only if one of those shows it. So a step that loses a failure leaves the sum short, and the hunt has no verdict.

// balance counts the entries of a seed.
func (s *Summary) balance(x Run, accept []string) {
	b := &s.Ledger
	for _, e := range x.Ledger {
		b.Entries += e.Count
		switch shown, accepted := x.shows(e, accept); {
		case e.Ruling == recorded.Harmless || e.Ruling == recorded.Undecided:
			b.Excused += e.Count
			b.Excuses = recorded.AddExcused(b.Excuses, judge.Excuses(e)...)
		case shown && accepted:
			b.Accepted += e.Count
		case shown:
			b.Reported += e.Count
		}

	}
}

// shows reports whether the seed has a finding or a warning for an entry, and whether the test accepts all of those.
func (x *Run) shows(e recorded.Entry, accept []string) (shown, accepted bool) {
	accepted = true
	for _, f := range x.Seen {
		if e.Ruling == recorded.Stands && f.Signature == e.Signature {
			shown, accepted = true, accepted && f.acceptedBy(accept)
		}
	}
	if i := slices.IndexFunc(x.Warnings, func(w history.Warning) bool { return judge.Quotes(w, e) }); i >= 0 {
		return true, slices.ContainsFunc(accept, func(p string) bool { return warnings.Accepts(p, x.Warnings[i]) })
	}
	return shown, accepted
}

// lostEntries counts those that are neither reported, accepted nor excused.
func (s *Summary) lostEntries() int {
	return s.Ledger.Entries - s.Ledger.Reported - s.Ledger.Accepted - s.Ledger.Excused
}
