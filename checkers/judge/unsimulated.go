package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// setAsideUnsimulated keeps what the limits of a run can explain from being reported as the program's bug. Set has the checkers of the run.
func setAsideUnsimulated(log *history.Log, out *outcome.Outcome, set []checkers.Checker) {
	end := log.End
	if end == nil || len(end.Limits) == 0 {
		return
	}
	out.Limits = end.Limits
	if end.Abort != nil && end.Abort.Kind == history.LimitReached {
		out.EndedBy = &end.Limits[0]
	}
	setAside(out, func(f outcome.Finding) []history.Limit {
		if x := reportedFailure(log, f); x != nil && x.Kind != history.Hung {
			return refusalOf(x)
		}
		return slices.DeleteFunc(slices.Clone(end.Limits), func(l history.Limit) bool { return !explains(l, f, set) })
	})
}

// reportedFailure returns the failure of a real process that a finding reports, or nil.
func reportedFailure(log *history.Log, f outcome.Finding) *history.ProcessFailure {
	i := slices.IndexFunc(log.Facts, func(x history.Fact) bool {
		return (x.Kind == history.ProcessFailed || x.Kind == history.FinalCheckEnded) && slices.Contains(f.Evidence, x.Seq)
	})
	if i < 0 || f.Checker != runchecks.ProcessChecker && f.Checker != "final-check" {
		return nil
	}
	return log.Facts[i].Guest.Failure
}

func refusalOf(x *history.ProcessFailure) []history.Limit {
	if x.Refusal == nil {
		return nil
	}
	return []history.Limit{*x.Refusal}
}

// explains reports whether a limit can cause a finding in a correct program.
//
// Every limit makes a call block or fail. A correct program may then make no progress, give up, or fail an assertion,
// but it stays safe, because real calls can be slow and fail too. So a violation of safety stays a finding. The
// exception is a shared connection: the rules about clients assume that each has its own session.
func explains(l history.Limit, f outcome.Finding, set []checkers.Checker) bool {
	switch {
	case l.Kind == history.RealInput || l.Tolerated:
		return false
	case l.Kind == history.SharedConnection && isAboutClients(f):
		return true
	case f.Rule == guestchecks.GoroutineLeak || f.Rule == guestchecks.ConnectionLeak:
		return l.Blocking || l.Kind == history.HeldByKilled // a leak after a failed call is the program's
	case f.Checker == runchecks.ProcessChecker:
		return f.Rule != string(history.BadDeclaration)
	case f.Checker == runchecks.RunChecker:
		return f.Rule != string(history.AssertionFailed)
	}
	return f.Checker == runchecks.TestChecker || Run{Checkers: set}.kindOf(f) == recorded.Progress || f.Rule == guestchecks.BusyLoop
}

func isAboutClients(f outcome.Finding) bool {
	ofLocks := []checkers.Checker{checkers.Effects(), checkers.FencedEffects(), checkers.Belief(), checkers.Phantom(), checkers.Orphan(), checkers.Lock()}
	return runchecks.Named(slices.Concat(ofLocks, guestchecks.All()), f.Checker) != nil
}

// setAside turns each finding for which explain returns limits into a Doubt, and leaves its check undecided unless
// that has other findings. Call it before Settle.
func setAside(o *outcome.Outcome, explain func(outcome.Finding) []history.Limit) {
	for i := range o.Checks {
		c := &o.Checks[i]
		kept, reason := []outcome.Finding{}, ""
		for _, f := range c.Findings {
			if limits := explain(f); len(limits) > 0 {
				o.Doubts, reason = append(o.Doubts, outcome.Doubt{Finding: f, Limits: limits}), limits[0].Error()
			} else {
				kept = append(kept, f)
			}
		}
		if reason != "" {
			c.Findings, c.Reason = kept, reason
			c.Settle()
		}
	}
}
