package lab

import (
	"errors"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/sim/divergence"
)

// A hunt whose runs pass replays none of them, and audits none if its workers are never reused. So the runner also
// repeats a few runs of new workers, to notice guests that are not deterministic.

// repeated reports whether the nth run of a hunt on a new worker is repeated.
func repeated(n int) bool { return n <= 3 || n%50 == 0 }

// repeat runs a trial of a hunt again, if that is due, and reports a difference. First is its outcome on a new worker.
func (r *Runner) repeat(t trial.Trial, first *outcome.Outcome) error {
	if !t.Keep.Has(trial.Sample) || !first.Exact || first.Tier == "exact" || !r.repeatDue(t.Of.Key()) {
		return nil
	}
	second, err := r.Run(t.For(trial.Audit))
	if err == nil && difference(first, second.Outcome) != "" {
		return r.reportDivergence(t, first, second.Outcome)
	}
	return err
}

func (r *Runner) repeatDue(scenario string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.auditOf(scenario)
	a.fresh++
	return r.Audits() && !a.diverged && repeated(a.fresh)
}

// reportDivergence says where two runs of a trial in new processes differ, once for each scenario.
func (r *Runner) reportDivergence(t trial.Trial, first, second *outcome.Outcome) error {
	r.mu.Lock()
	a := r.auditOf(t.Of.Key())
	skip := a.diverged || r.Aborted() // runs that Abort kills differ too
	a.diverged = true
	r.mu.Unlock()
	if skip {
		return nil
	}
	var b strings.Builder
	printable.Fprintf(&b, "zoobreak: warning: %s is not deterministic, so its findings may not replay: seed %s ran differently in two new processes (%s)\n",
		t.Of.Name, first.Seed, difference(first, second))
	run := func(w divergence.Window) (*outcome.Outcome, error) {
		return r.Outcome(trial.Trial{Purpose: trial.Control, Of: t.Of, Source: t.Source, Keep: trial.History, Look: &w})
	}
	err := divergence.Explain(&b, run, run)
	r.mu.Lock()
	defer r.mu.Unlock()
	io.WriteString(r.Notices(), printable.Lines(b.String()))
	if errors.Is(err, trial.ErrDeadline) {
		return nil
	}
	return err
}
