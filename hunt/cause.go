package hunt

import (
	"context"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// FindCause runs variants of the plan for what the timeline needs and one run cannot give: which lines of output are due to
// the faults, whether a lost request is the cause, and what happened before a panic that ended the worker. A report is complete
// without any of them, so a run that fails only leaves its part out.
func (f *Found) FindCause(pool *worker.Pool) { f.explain(runnerOf(context.Background(), pool)) }

// explanations complete a finding, in this order. Each makes the runs that it needs.
var explanations = []func(*Found, *lab.Runner){
	(*Found).findCallSites, (*Found).recoverHistory, (*Found).compareOutput, (*Found).confirmCause, (*Found).confirmLostReply,
	(*Found).compareVersions, (*Found).compareOverlap,
}

func (f *Found) explain(r *lab.Runner) {
	for _, step := range explanations {
		if f.Outcome != nil {
			step(f, r)
		}
	}
}

// compareEarly makes the run without faults for a finding that will not be shrunk, while the workers still have the snapshot
// of its root. The runner keeps that for triage. A hunt with a deadline keeps its time for the search.
func (h *hunt) compareEarly(seen Found) {
	if !h.limited && seen.Plan != nil && seen.Outcome.History != nil && !costly(seen.Finding) && h.triager(seen).Runs == 0 {
		seen.compareOutput(h.runner)
	}
}

func (f *Found) compareOutput(r *lab.Runner) {
	isOutput := func(op history.Op) bool { return op.Kind == history.Note }
	if f.Outcome.History == nil || !hasFaults(f.Plan) || !slices.ContainsFunc(f.Outcome.History.Ops, isOutput) {
		return
	}
	if out := f.runInstead(r, trial.WithoutFaults(f.Plan)); out != nil {
		f.OnlyWithFaults = reports.OnlyWithFaults(f.Outcome.History, out.History)
	}
}

// maxSuspectedFaults is the most that a plan may have for one to be tested as the cause. Among many, leaving out any changes all that follows.
const maxSuspectedFaults = 3

// confirmCause runs the plan without the fault that lost the likeliest cause of the finding.
func (f *Found) confirmCause(r *lab.Runner) {
	if f.Outcome.History == nil || !f.profile().Guests || len(f.Plan.Faults) == 0 || len(f.Plan.Faults) > maxSuspectedFaults {
		return
	}
	report := reports.Finding{Outcome: f.Outcome, Record: reports.Record{Finding: f.Finding}}
	position := report.SuspectFault()
	i := slices.IndexFunc(f.Outcome.History.Facts, func(x history.Fact) bool { return x.Seq == position && x.Fault != nil })
	if i < 0 {
		return
	}
	suspect := *f.Outcome.History.Facts[i].Fault
	others := *f.Plan
	others.Faults = slices.DeleteFunc(slices.Clone(others.Faults), func(c fault.Clause) bool { return *c.Record() == suspect })
	if len(others.Faults) == len(f.Plan.Faults) {
		return
	}
	out := f.runInstead(r, &others)
	if out == nil || out.Verdict == outcome.Unknown {
		return
	}
	if !slices.ContainsFunc(out.Findings(), func(x outcome.Finding) bool { return x.Rule == f.Finding.Rule }) {
		f.Finding.NeededFault = position
	}
}

// runInstead runs a variant of the plan. It returns nil if that, or the finding itself, has no history.
func (f *Found) runInstead(r *lab.Runner, variant *scenarios.Plan) *outcome.Outcome {
	if f.Outcome.History == nil {
		return nil
	}
	out, err := r.Outcome(f.profile().Trial(trial.Explain, variant, trial.History))
	if err != nil || out.History == nil {
		return nil
	}
	return out
}

// recoverHistory is for a panic that has ended the worker. It finds the last event that the worker survives, by bisection, and
// takes the history up to there.
func (f *Found) recoverHistory(r *lab.Runner) {
	if f.Outcome.History != nil || len(f.Finding.Stack) == 0 {
		return
	}
	t := f.profile().Trial(trial.Inspect, f.Plan, trial.History)
	const first, growth = 512, 4
	var before *history.Log
	survived, crashed := uint64(0), uint64(0)
	for until := uint64(first); until > survived; {
		t.Fresh, t.Until = true, until
		out, err := r.Outcome(t)
		switch {
		case err != nil || out.History != nil && (out.History.End == nil || !out.History.End.Stopped): // the crash does not repeat
			return
		case out.History == nil:
			crashed = until
		default:
			survived, before = until, out.History
		}
		if until *= growth; crashed > 0 {
			until = (survived + crashed) / 2
		}
	}
	if before == nil {
		return
	}
	// With this end, checking the history again gives the finding's signature.
	shape := strings.TrimPrefix(f.Finding.Signature, f.Finding.Rule+": ")
	before.End.Stopped, before.End.Abort = false, &history.Abort{Kind: history.AbortKind(f.Finding.Rule), Message: shape}
	recovered := *f.Outcome
	recovered.History, f.Outcome = before, &recovered
	f.Notes = append(f.Notes, "The timeline ends one event before the panic, which ended the whole process.")
}
