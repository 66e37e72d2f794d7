package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The user's own code can send the same requests as a library's recipe, and the accepted name of its defect must not hide that.

func (r *review) isAcceptedDefect(f outcome.Finding) bool {
	return defects.NeedsCallSites(f) && slices.Contains(r.Accepted, f.Defect)
}

func (r *review) hasAcceptedDefect() bool {
	return r.HasPlan && len(r.findings(r.isAcceptedDefect)) > 0
}

// confirmDefects takes the name from each such finding that a replay with call sites does not confirm.
func (r *review) confirmDefects() {
	replay, answered := r.ask(Question{Change: CallSites})
	if !answered {
		return
	}
	for _, f := range r.findings(r.isAcceptedDefect) {
		again, shows := replay.Outcome.Find(f.Signature)
		switch {
		case !shows && !replay.reachedEnd():
			r.leaveUndecided(among(f))
		case !r.out.Exact && again.Defect != f.Defect: // on the stock Go runtime a replay may go another way, and then refutes nothing
		case !defects.Confirmed(replay.Outcome.History, again):
			r.out = WithoutDefect(r.out, f)
		}
	}
}

// WithoutDefect returns a copy of an outcome in which a finding no longer has the name of a library's defect.
func WithoutDefect(out *outcome.Outcome, f outcome.Finding) *outcome.Outcome {
	changed := editable(out)
	for _, c := range changed.Checks {
		if i := slices.IndexFunc(c.Findings, func(g outcome.Finding) bool { return g.Signature == f.Signature && g.Defect == f.Defect }); i >= 0 {
			c.Findings[i].Defect = ""
		}
	}
	return changed
}
