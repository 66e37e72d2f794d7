package campaign

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// FindCause runs variants of the plan for what the timeline needs and one run cannot give: which lines of output are due to
// the faults, whether a lost request is the cause, and what happened before a panic that ended the worker. A report is complete
// without any of them, so a run that fails only leaves its part out.
func (f *Found) FindCause(pool *worker.Pool) { f.findCause(pool, nil) }

func (f *Found) findCause(pool *worker.Pool, replays *replayMemo) {
	f.findCallSites(pool, replays)
	f.confirmDefect()
	if f.Outcome != nil && f.Outcome.History == nil && len(f.Finding.Stack) > 0 {
		f.recoverHistory(pool)
	}
	if f.Outcome != nil && f.Outcome.History != nil {
		if replays == nil { // both may need the run without faults
			replays = &replayMemo{}
		}
		f.compareOutput(pool, replays)
		f.confirmCause(pool, replays)
		f.confirmLostReply(pool, replays)
		f.compareSessions(pool, replays)
	}
}

// compareEarly makes the run without faults for a finding that will not be shrunk, while the workers still have the snapshot
// of its root. Triage finds that run among the replays. A hunt with a deadline keeps its time for the search.
func (h *hunt) compareEarly(seen Found) {
	if !h.limited && realProcesses(seen.Scenario) && seen.Plan != nil && seen.Outcome.History != nil && !costly(seen.Finding) && h.triager(seen).Runs == 0 {
		seen.compareOutput(h.Pool, &h.replays)
	}
}

func (f *Found) compareOutput(pool *worker.Pool, replays *replayMemo) {
	printed := slices.ContainsFunc(f.Outcome.History.Ops, func(op history.Op) bool { return op.Kind == history.Note })
	if !printed || len(f.Plan.Faults)+len(f.Plan.Lasting) == 0 {
		return
	}
	if out := f.runWith([]fault.Clause{}, nil, pool, replays); out != nil {
		f.OnlyWithFaults = reports.OnlyWithFaults(f.Outcome.History, out.History)
	}
}

// maxSuspectedFaults is the most that a plan may have for one to be tested as the cause. Among many, leaving out any changes all that follows.
const maxSuspectedFaults = 3

// confirmCause runs the plan without the fault that lost the likeliest cause of the finding.
func (f *Found) confirmCause(pool *worker.Pool, replays *replayMemo) {
	if !f.Scenario.HasGuests() || len(f.Plan.Faults) == 0 || len(f.Plan.Faults) > maxSuspectedFaults {
		return
	}
	report := reports.Finding{Outcome: f.Outcome, Finding: f.Finding}
	position := private.Of(&report).SuspectFault(report)
	i := slices.IndexFunc(f.Outcome.History.Facts, func(x history.Fact) bool { return x.Seq == position && x.Fault != nil })
	if i < 0 {
		return
	}
	suspect := *f.Outcome.History.Facts[i].Fault
	others := slices.DeleteFunc(slices.Clone(f.Plan.Faults), func(c fault.Clause) bool { return *c.Record() == suspect })
	if len(others) == len(f.Plan.Faults) {
		return
	}
	out := f.runWith(others, f.Plan.Lasting, pool, replays)
	if out == nil || out.Verdict == outcome.Unknown {
		return
	}
	if !slices.ContainsFunc(out.Findings(), func(x outcome.Finding) bool { return x.Rule == f.Finding.Rule }) {
		f.Finding.NeededFault = position
	}
}

// runWith runs the plan with other faults. It returns nil if that leaves no history.
func (f *Found) runWith(faults, lasting []fault.Clause, pool *worker.Pool, replays *replayMemo) *outcome.Outcome {
	variant := *f.Plan
	variant.Faults, variant.Lasting = faults, lasting
	run := pool.RunFresh
	if realProcesses(f.Scenario) { // they keep no state in a worker, and may have a snapshot there
		run = pool.Run
	}
	out, err := replays.once(run)(worker.Request{Scenario: f.Scenario.Name, Plan: variant.JSON(), History: true})
	if err != nil || out.History == nil {
		return nil
	}
	return out
}

// recoverHistory finds the last event that the worker survives, by bisection, and takes the history up to there.
func (f *Found) recoverHistory(pool *worker.Pool) {
	const first, growth = 512, 4
	var before *history.Log
	survived, crashed := uint64(0), uint64(0)
	for until := uint64(first); until > survived; {
		out, err := pool.RunFresh(worker.Request{Scenario: f.Scenario.Name, Plan: f.Plan.JSON(), History: true, Until: until})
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
	f.Outcome.History = before
	f.Notes = append(f.Notes, "The timeline ends one event before the panic, which ended the whole process.")
}
