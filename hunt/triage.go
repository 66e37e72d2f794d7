package hunt

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Triager takes a failing plan to a finding that can be reported: it shrinks the plan, replays the result, and collects
// what the report needs. Its results depend neither on timing nor on the number of workers, unless its context ends.
type Triager struct {
	Pool    *worker.Pool
	Runs    int // the most that shrinking may take
	Replays int // of the shrunk plan; if runs are not deterministic, so many must show the finding
	Enough  int // if not 0, replays end after so many, provided that all of them have shown the finding
	// Quick is for plans whose runs are expensive. It makes fewer passes, and runs candidates ahead on idle workers.
	Quick bool
	// Progress, if set, is called after each run of shrinking, with the size of the best plan so far.
	Progress func(reports.ShrinkStep)

	runner *lab.Runner
	seen   *outcome.Outcome // of the plan that is triaged, if a hunt has run it and it has real processes
	first  *outcome.Outcome // likewise, but of any plan; a replay need not agree with it
	keeps  []string         // the signatures that a shrunk plan must show too
	unlike []traits         // the variants from which its failure must differ
	clues  *shrink.Clues    // of the plan that is triaged; may be nil
	budget *effort.Budget   // if set, it limits shrinking too, which then leaves out the costly passes

	earlierTries int         // the costly runs of shrinking that other findings have had from that budget
	located      func(Found) // if set, it gets the finding with its lines before shrinking takes long

	onApache bool // the clients are those of Apache's servers
}

// triage shrinks a finding and confirms the result, unless each run would take seconds. After a halt it returns the best plan so far.
func (h *hunt) triage(seen Found, adjust func(*Triager)) (f Found, err error) {
	if seen.Plan == nil {
		if seen.Plan, err = h.draw(seen.of, seen.Seed); err != nil {
			return f, err
		}
	}
	seen.Original, seen.Variants = seen.Plan, h.summary.Failing[seen.Finding.Signature]
	if shared, ok := h.fromSibling(seen); ok {
		return shared, nil
	}
	if costly(seen.Finding) || h.isOnlyNamed(seen) {
		return seen, nil
	}
	t := h.triager(seen)
	adjust(&t)
	f, err = t.triage(seen.profile(), seen.Plan, seen.Finding.Signature)
	err = h.forgiveHalt(err, "")
	if err == nil && f.Unconfirmed() && f.Outcome != nil {
		err = properties.StateBetween(seen.Outcome, f.Outcome)
	}
	if f.Finding.Signature == "" { // no replay showed it, which tier A allows
		f.Finding = seen.Finding
	}
	if f.isRefuted() { // its replays all differ from the hunt's run, and only that has a timeline of it
		f.Outcome, f.Mismatches, f.OnlyWithFaults = seen.Outcome, f.Of, nil
	}
	f.Outcome = cmp.Or(f.Outcome, seen.Outcome) // there may have been no time for a replay
	f.Seed, f.Variants, f.Budget = seen.Seed, seen.Variants, seen.Budget
	if len(h.otherAnomalies(seen)) > 0 {
		f.noteSharedPlan()
	}
	h.triaged = append(h.triaged, triaged{seen, f})
	return f, err
}

// isOnlyNamed reports whether a finding of real processes will get no report, so that its replay would serve nobody.
func (h *hunt) isOnlyNamed(seen Found) bool {
	isReported := func(f Found) bool { return isOwnBug(f.Finding) && h.unexpected(f) && f.Reproduced > 0 }
	return h.Config.ReportsOne && seen.of.Processes && seen.Finding.Defect == "" && slices.ContainsFunc(h.told, isReported)
}

// triager decides how many runs a finding is worth.
func (h *hunt) triager(seen Found) Triager {
	t := Triager{runner: h.finishing, Runs: h.Shrink, Replays: h.Confirm, Quick: seen.profile().Costly, Progress: h.Listen.Shrinking}
	if seen.profile().Processes {
		t.seen = seen.Outcome
	}
	if seen.Plan.GuestServers {
		t.Enough = 3
	}
	t.allowForApache(seen)
	t.first = seen.Outcome
	t.clues, t.budget, t.keeps = seen.clues, seen.Budget, h.otherAnomalies(seen)
	if t.Quick {
		t.earlierTries = h.triesFrom(seen.Budget)
	}
	switch {
	case h.KeepGoing || !h.secondary(seen):
	case t.budget != nil && (h.looksPast(seen.Finding) || len(h.siblings(seen)) > 0 || !t.budget.Allows(effort.Shrinking)):
		t.Runs, t.Replays = 0, min(t.Replays, 1)
	default:
		t.Runs /= seen.allowance().secondaryShare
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
	return slices.ContainsFunc(h.seen[:i], func(g Found) bool { return g.Finding.Rule != programs.Stuck && g.rank() <= f.rank() })
}

// Triage shrinks a plan that fails with a signature, and replays the result, the first time in a new process. When ctx
// ends, it returns the best plan so far. If ctx was canceled, that plan is still replayed once for its timeline, unless it has
// real processes: their failing runs keep their history.
func (t Triager) Triage(ctx context.Context, s *scenarios.Scenario, p *scenarios.Plan, signature string) (Found, error) {
	t.runner = runnerOf(ctx, t.Pool)
	f, err := t.triage(trial.ProfileOf(s), p, signature)
	if trial.HaltOf(err)&(trial.Interrupted|trial.OutOfTime) != 0 {
		err = nil
	}
	return f, err
}

func (t Triager) triage(of trial.Profile, p *scenarios.Plan, signature string) (Found, error) {
	defer t.runner.Forget(trial.Shrink)
	reusing := t.runner.Isolation(of.Key()) == nil
	f, err := t.shrinkAndConfirm(of, p, signature)
	if isolation := t.runner.Isolation(of.Key()); isolation != nil {
		// Shrinking has relied on reused workers, which differ. It cannot do better if not even the original plan shows the finding.
		if reusing && isolation.Unaudited > 0 && err == nil && !f.isRefuted() {
			f, err = t.shrinkAndConfirm(of, p, signature)
		}
		f.Notes = append(f.Notes, "Each run had its own process: "+isolation.Reason+".")
	}
	if err == nil {
		f.explain(t.runner)
	}
	return f, err
}

// shrinkAndConfirm replays the best plan even if an error has ended shrinking, because that may be an interrupt.
func (t Triager) shrinkAndConfirm(of trial.Profile, p *scenarios.Plan, signature string) (Found, error) {
	t.runner = t.runner.Paying(t.budget)
	f := Found{Scenario: of.Scenario, of: of, Original: p, Replays: reports.Replays{Of: t.Replays}}
	s := t.shrink(&f, signature)
	best := s.best
	err := t.confirm(&f, signature, cmp.Or(best, t.seen))
	if halt := cmp.Or(s.err, err); trial.HaltOf(halt) != 0 && f.Reproduced == 0 && s.withLines != nil {
		return *s.withLines, halt // its lines say more than a smaller plan would
	}
	if f.Of == 0 && best != nil {
		f.Outcome = best
		f.Finding, _ = best.Find(signature)
	}
	if f.Unconfirmed() && !bytes.Equal(f.Plan.JSON(), p.JSON()) { // shrinking was misled by a run that does not repeat
		f.Plan, f.Outcome, f.Of, f.Mismatches = p, nil, t.Replays, 0
		f.shrunkTo(p)
		err = t.confirm(&f, signature, t.seen)
	}
	if s.err != nil {
		return f, fmt.Errorf("shrinking: %w", s.err)
	}
	return f, err
}
