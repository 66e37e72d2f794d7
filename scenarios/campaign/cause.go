package campaign

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// FindCause runs variants of the plan for what the timeline needs and one run cannot give: which lines of output are due to
// the faults, and what happened before a panic that ended the worker. A report is complete without either, so a run that
// fails only leaves its part out.
func (f *Found) FindCause(pool *worker.Pool) { f.findCause(pool, nil) }

func (f *Found) findCause(pool *worker.Pool, replays *replayMemo) {
	f.findCallSites(pool)
	if f.Outcome != nil && f.Outcome.History == nil && len(f.Finding.Stack) > 0 {
		f.recoverHistory(pool)
	}
	if f.Outcome != nil && f.Outcome.History != nil {
		f.compareOutput(pool, replays)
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
	faultFree := *f.Plan
	faultFree.Faults, faultFree.Lasting = []fault.Clause{}, nil
	run := pool.RunFresh
	if realProcesses(f.Scenario) { // they keep no state in a worker, and may have a snapshot there
		run = replays.once(pool.Run)
	}
	out, err := run(worker.Request{Scenario: f.Scenario.Name, Plan: faultFree.JSON(), History: true})
	if err == nil && out.History != nil {
		f.OnlyWithFaults = reports.OnlyWithFaults(f.Outcome.History, out.History)
	}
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
