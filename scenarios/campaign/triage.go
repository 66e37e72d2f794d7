package campaign

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/effort"
	"github.com/zoobreak/zoobreak/internal/histories/properties"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/clues"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// Triager takes a failing plan to a finding that can be reported: it shrinks the plan, replays the result, and collects
// what the report needs. Its results depend neither on timing nor on the number of workers, unless its context ends.
type Triager struct {
	Pool    *worker.Pool
	Runs    int // the most that shrinking may take
	Replays int // of the shrunk plan; if runs are not deterministic, so many must show the finding
	Enough  int // if not 0, replays end after so many, provided that all of them have shown the finding
	// Quick is for plans whose runs are expensive. It uses scenarios.ShrinkQuickly, and runs candidates ahead on idle workers.
	Quick bool
	// Progress, if set, is called after each run of shrinking, with the size of the best plan so far.
	Progress func(reports.ShrinkStep)

	seen    *outcome.Outcome // of the plan that is triaged, if a hunt has run it and it has real processes
	first   *outcome.Outcome // likewise, but of any plan; a replay need not agree with it
	replays *replayMemo
	keeps   []string       // the signatures that a shrunk plan must show too
	unlike  []traits       // the variants from which its failure must differ
	clues   *clues.Run     // of the plan that is triaged; may be nil
	budget  *effort.Budget // if set, it limits shrinking too, which then leaves out the costly passes

	onApache bool // the clients are those of Apache's servers
}

// expensive reports whether a run takes a large part of a second, as with real servers or real processes. The plan may be nil.
func expensive(s *scenarios.Scenario, p *scenarios.Plan) bool {
	return p != nil && p.GuestServers || s.Service != nil && len(s.Service.Roles) > 0 || realProcesses(s)
}

// triage shrinks a finding and confirms the result, unless time has run out or each run would take seconds.
func (h *hunt) triage(ctx context.Context, seen Found) (Found, error) {
	return h.triageWith(ctx, seen, func(*Triager) {})
}

func (h *hunt) triageWith(ctx context.Context, seen Found, adjust func(*Triager)) (f Found, err error) {
	if seen.Plan == nil {
		if seen.Plan, err = h.draw(seen.Scenario, seen.Seed); err != nil {
			return f, err
		}
	}
	seen.Original, seen.Variants = seen.Plan, h.summary.Failing[seen.Finding.Signature]
	if shared, ok := h.fromSibling(seen); ok {
		return shared, nil
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) || costly(seen.Finding) || interrupted(ctx, seen.Scenario) {
		return seen, nil
	}
	t := h.triager(seen)
	adjust(&t)
	f, err = t.Triage(ctx, seen.Scenario, seen.Plan, seen.Finding.Signature)
	if stopped(err) {
		return seen, nil
	}
	if err == nil && f.Unconfirmed() && f.Outcome != nil {
		err = properties.StateBetween(seen.Outcome, f.Outcome)
	}
	if f.Finding.Signature == "" { // no replay showed it, which tier A allows
		f.Finding = seen.Finding
	}
	if realProcesses(seen.Scenario) && f.Unconfirmed() { // its replays all differ from the hunt's run, and only that has a timeline of it
		f.Outcome, f.Mismatches, f.OnlyWithFaults = seen.Outcome, f.Of, nil
	}
	f.Outcome = cmp.Or(f.Outcome, seen.Outcome) // there may have been no time for a replay
	f.Seed, f.Variants, private.Of(&f).Budget = seen.Seed, seen.Variants, private.Of(&seen).Budget
	if len(h.otherAnomalies(seen)) > 0 {
		f.noteSharedPlan()
	}
	h.triaged = append(h.triaged, triaged{seen, f})
	return f, err
}

// triager decides how many runs a finding is worth.
func (h *hunt) triager(seen Found) Triager {
	t := Triager{Pool: h.Pool, Runs: h.Shrink, Replays: h.Confirm, Quick: expensive(seen.Scenario, seen.Plan), Progress: h.Listen.Shrinking}
	if realProcesses(seen.Scenario) {
		t.seen, t.replays = seen.Outcome, &h.replays
	}
	if seen.Plan.GuestServers {
		t.Enough = 3
	}
	t.allowForApache(seen)
	t.first = seen.Outcome
	t.clues, t.budget, t.keeps = seen.clues, private.Of(&seen).Budget, h.otherAnomalies(seen)
	switch {
	case h.KeepGoing || !h.secondary(seen):
	case t.budget != nil && (h.looksPast(seen.Finding) || len(h.siblings(seen)) > 0 || !t.budget.Allows(effort.Shrinking)):
		t.Runs, t.Replays = 0, min(t.Replays, 1)
	case t.Quick:
		t.Runs /= 10 // enough to remove most faults
	}
	if seen.Finding.Rule == programs.BusyLoop { // each run that loops takes a third of a second of real time
		t.Runs, t.Replays = min(t.Runs, 40), min(t.Replays, 5)
	}
	return t
}

// secondary reports whether another finding is reported ahead of this one. A program that is stuck does not count, because
// that is often a consequence.
func (h *hunt) secondary(f Found) bool {
	i := slices.IndexFunc(h.seen, func(g Found) bool { return keyOf(g.Finding) == keyOf(f.Finding) })
	return slices.ContainsFunc(h.seen[:i], func(g Found) bool { return g.Finding.Rule != programs.Stuck })
}

// Triage is Triager.Triage with at most budget runs of shrinking, and so many replays.
func Triage(pool *worker.Pool, s *scenarios.Scenario, p *scenarios.Plan, signature string, budget, repeats int) (Found, error) {
	return TriageUntil(context.Background(), pool, s, p, signature, budget, repeats)
}

// TriageUntil is Triage with a context.
func TriageUntil(ctx context.Context, pool *worker.Pool, s *scenarios.Scenario, p *scenarios.Plan, signature string, budget, repeats int) (Found, error) {
	return Triager{Pool: pool, Runs: budget, Replays: repeats}.Triage(ctx, s, p, signature)
}

// Triage shrinks a plan that fails with a signature, and replays the result, the first time in a new process. When ctx
// ends, it returns the best plan so far. If ctx was canceled, that plan is still replayed once for its timeline, unless it has
// real processes: their failing runs keep their history.
func (t Triager) Triage(ctx context.Context, s *scenarios.Scenario, p *scenarios.Plan, signature string) (Found, error) {
	if realProcesses(s) {
		t.Enough = processReplays
	}
	reusing := t.Pool.Isolation(s.Name) == nil
	f, err := t.shrinkAndConfirm(ctx, s, p, signature)
	if isolation := t.Pool.Isolation(s.Name); isolation != nil {
		// Shrinking has relied on reused workers, which differ. It cannot do better if not even the original plan shows the finding.
		hopeless := realProcesses(s) && f.Unconfirmed()
		if reusing && isolation.Unaudited > 0 && err == nil && ctx.Err() == nil && !hopeless {
			f, err = t.shrinkAndConfirm(ctx, s, p, signature)
		}
		f.Notes = append(f.Notes, "Each run had its own process: "+isolation.Reason+".")
	}
	if err == nil && ctx.Err() == nil {
		f.findCause(t.Pool, t.replays)
	}
	return f, err
}

func (t Triager) shrinkAndConfirm(ctx context.Context, s *scenarios.Scenario, p *scenarios.Plan, signature string) (Found, error) {
	f := Found{Scenario: s, Original: p, Of: t.Replays}
	best, err := t.shrink(ctx, &f, signature)
	if err != nil && !errors.Is(err, worker.ErrInterrupted) && !interrupted(ctx, s) { // Ctrl-C also ends a checker
		return f, fmt.Errorf("shrinking: %w", err)
	}
	if err = t.confirm(ctx, &f, signature, cmp.Or(best, t.seen)); f.Of == 0 && best != nil {
		f.Outcome = best
		f.Finding, _ = best.Find(signature)
	}
	if err == nil && f.Unconfirmed() && !bytes.Equal(f.Plan.JSON(), p.JSON()) { // shrinking was misled by a run that does not repeat
		f.Plan, f.Outcome, f.Of, f.Mismatches = p, nil, t.Replays, 0
		f.shrunkTo(p)
		err = t.confirm(ctx, &f, signature, t.seen)
	}
	return f, err
}

// Unconfirmed reports whether the plan was replayed, and never showed the finding in a new process.
func (f *Found) Unconfirmed() bool { return f.Of > 0 && f.Reproduced == 0 }

// confirm replays the plan, in new processes and with its history until one replay shows the finding. In a deterministic
// scenario every replay must have the digest of the first. Real processes are also compared with a run that may have started from
// a snapshot, so that a difference turns snapshots off. That is the earlier run of the plan, or without one the second replay.
func (t Triager) confirm(ctx context.Context, f *Found, signature string, earlier *outcome.Outcome) error {
	q := worker.Request{Scenario: f.Scenario.Name, Plan: f.Plan.JSON()}
	var first *outcome.Outcome
	for i := 0; i < f.Of; i++ {
		late := errors.Is(ctx.Err(), context.DeadlineExceeded) || ctx.Err() != nil && i > 0 || interrupted(ctx, f.Scenario)
		compared := i == 1 && realProcesses(f.Scenario) && earlier != nil && isSameRun(earlier, first)
		if late || i > 0 && (i == t.Enough || compared) && f.Reproduced == i {
			f.Of = i
			return nil
		}
		run := t.Pool.Run
		if q.History, q.Trace = f.Reproduced == 0, f.Reproduced == 0; q.History && (i != 1 || !realProcesses(f.Scenario)) {
			run = t.Pool.RunFresh
		}
		if i == 0 {
			run = t.withCallSites(f.Scenario, earlier, t.replays.once(run))
		}
		q.CallSites = q.History
		out, err := run(q)
		if err == nil && i == 0 && realProcesses(f.Scenario) && earlier != nil && !interrupted(ctx, f.Scenario) {
			_, err = t.auditIfDifferent(q, earlier, out)
		}
		if errors.Is(err, worker.ErrInterrupted) || interrupted(ctx, f.Scenario) {
			f.Of = i
			return nil
		}
		if err != nil {
			return fmt.Errorf("confirming: %w", err)
		}
		first = cmp.Or(first, out)
		if f.Scenario.Exact() && !worker.Agree(first, out) {
			if f.Mismatches++; f.Scenario.HasGuests() {
				if out, err = t.auditIfDifferent(q, out, first); err != nil {
					return fmt.Errorf("confirming: %w", err)
				}
			}
		}
		t.budget.Spend(effort.Of(out))
		f.keep(out, signature)
		affordable := f.Reproduced == 0 || t.budget.Allows(effort.Sampling) // without one that shows it, no plan is kept
		if !f.Scenario.Exact() && f.Reproduced < t.Replays && affordable {
			f.Of = max(f.Of, min(i+2, mostReplays))
		}
	}
	return nil
}

// auditIfDifferent has the pool audit a run of a reused worker that differs from one in a new process, unless it reuses none
// any more. It returns the run that counts: what only a reused worker shows is not confirmed.
func (t Triager) auditIfDifferent(q worker.Request, reused, fresh *outcome.Outcome) (*outcome.Outcome, error) {
	if worker.Agree(reused, fresh) || t.Pool.Isolation(q.Scenario) != nil {
		return reused, nil
	}
	a, err := t.Pool.Audit(q, reused)
	return a.Outcome, err
}

// keep counts a replay. It keeps the first that shows the finding, or else the first of all.
func (f *Found) keep(out *outcome.Outcome, signature string) {
	finding, shown := out.Find(signature)
	f.Outcome = cmp.Or(f.Outcome, out)
	if !shown {
		return
	}
	if f.Reproduced++; f.Reproduced == 1 {
		f.Outcome, f.Finding = out, finding
	}
}
