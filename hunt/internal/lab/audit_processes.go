package lab

import (
	"errors"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Real processes keep nothing from one run to the next but snapshots, and an audit costs several restored runs. So only a
// sample of a hunt's runs is audited, and no signature: the replays that confirm a finding make the same comparison.

// processAudit is the part of an audit that only real processes need.
type processAudit struct {
	hunted       int       // runs of a hunt
	sampled      bool      // one of them has been audited
	recent       []pastRun // the latest of them that have not, at most auditInterval
	stopsAfresh  bool      // a run has stopped short without a snapshot too
	copiesDiffer bool      // a snapshot has changed a run that is deterministic without one
}

// pastRun is a run that can still be audited.
type pastRun struct {
	trial   trial.Trial
	outcome *outcome.Outcome
}

func ofProcesses(o *outcome.Outcome) bool { return o.Tier == "process" }

// auditInterval is the most runs of a hunt from one audit to the next.
const auditInterval = 256

// auditsAll, if the linker sets it, makes a test build audit every run: see docs/design/snapshots.md.
var auditsAll string

// sampledProcesses reports whether the nth run of a hunt is audited.
func sampledProcesses(n int) bool {
	return auditsAll != "" || n == 32 || n == 128 || n%auditInterval == 0
}

// auditProcesses returns the result that counts for a run of real processes which may have used a snapshot.
func (r *Runner) auditProcesses(t trial.Trial, a trial.Result) (trial.Result, error) {
	switch {
	case r.stopDue(t, a):
		return r.auditStop(t, a.Outcome)
	case r.processesDue(t, a.Outcome):
		return r.Audit(t, a.Outcome)
	}
	return a, nil
}

// auditSaved checks a saved plan that may have started from a snapshot. It repeats a run that fails or is undecided, and the one
// that makes the snapshot, unless a hunt will audit that.
func auditSaved(r *Runner, m made) (trial.Result, error) {
	x := m.Result
	if m.Purpose != trial.Saved || m.Fresh || m.Startup() == (tape.Key{}) || r.Isolation(m.Of.Key()) != nil {
		return x, nil
	}
	isCovered := x.Snapshot.Restored || x.Snapshot.Checkpoint || m.Keep.Has(trial.BeforeHunt)
	if isCovered && (x.Outcome.Verdict == outcome.Pass || x.Outcome.Verdict == outcome.Vacuous) {
		return x, nil
	}
	if read, isSame := r.auditReading(m.Trial, x.Outcome); isSame {
		return read, nil
	}
	return r.Audit(m.Trial, x.Outcome)
}

// processesDue is due for a run of real processes.
func (r *Runner) processesDue(t trial.Trial, o *outcome.Outcome) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.auditOf(t.Of.Key())
	switch {
	case !r.Audits():
		return false
	case a.isolation != nil: // since this run began
		return true
	case t.Keep.Has(trial.Sample) || t.Keep.Has(trial.BeforeHunt):
		if a.hunted++; sampledProcesses(a.hunted) {
			a.sampled = true
			return true
		}
		seen := *o // the caller changes the original
		seen.Plan, seen.History, seen.Trace, seen.Records = nil, nil, nil, nil
		a.recent = append(a.recent, pastRun{t, &seen})
		if len(a.recent) > auditInterval {
			a.recent = slices.Delete(a.recent, 0, 1)
		}
	}
	a.unaudited++
	return false
}

func isStuck(o *outcome.Outcome) bool {
	return slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool { return f.Rule == string(history.TimeStuck) })
}

// stoppedShort reports whether a hunt would blame the program for the outcome without replaying it. A damaged copy that spins,
// blocks or dies has such an outcome.
func stoppedShort(o *outcome.Outcome) bool {
	return o.Verdict == outcome.Unknown || o.Setup != nil || isStuck(o)
}

// stopDue reports whether a run has stopped short, and its snapshot may be the cause. Such a run can cost the patience of a
// watchdog, so one that stops without a snapshot too is enough, except for a finding.
func (r *Runner) stopDue(t trial.Trial, x trial.Result) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return t.Keep.Has(trial.Sample) && r.Audits() && len(x.Startups) > 0 && stoppedShort(x.Outcome) &&
		(!r.auditOf(t.Of.Key()).stopsAfresh || isStuck(x.Outcome))
}

// auditStop is Audit for a run that has stopped short. If it does so again, the digests may differ: memory is sampled in real time.
func (r *Runner) auditStop(t trial.Trial, restored *outcome.Outcome) (trial.Result, error) {
	fresh, err := r.Run(t.For(trial.Audit))
	switch {
	case err != nil:
		return fresh, err
	case !stoppedShort(fresh.Outcome):
		return fresh, r.compare(t, restored, fresh.Outcome)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.auditOf(t.Of.Key()).stopsAfresh = true
	return fresh, nil
}

// FinishAudits is for a hunt that has found nothing. It returns the number of scenarios of real processes in which a snapshot has
// hidden a failure. It audits the latest run of a hunt that was too short to have a sample. If any audit has shown that snapshots
// change runs, the recent passes prove nothing, and it repeats them. A scenario also counts if an error cuts that short.
func (r *Runner) FinishAudits() (hidden int, _ error) {
	r.mu.Lock()
	scenarios := sorting.Keys(r.audits)
	r.mu.Unlock()
	for _, scenario := range scenarios {
		found, err := r.finishAudit(scenario)
		if found {
			hidden++
		}
		if err != nil {
			return hidden, err
		}
	}
	return hidden, nil
}

func (r *Runner) finishAudit(scenario string) (hidden bool, _ error) {
	r.mu.Lock()
	a := r.auditOf(scenario)
	recent, short := a.recent, !a.sampled && a.isolation == nil && len(a.recent) > 0
	a.recent, a.sampled = nil, a.sampled || short
	r.mu.Unlock()
	if short {
		last := recent[len(recent)-1]
		fresh, err := r.auditAs(last.trial.For(trial.FinalAudit), last.outcome)
		if err != nil || last.hid(fresh.Outcome) {
			return err == nil, err
		}
		recent = recent[:len(recent)-1]
	}
	r.mu.Lock()
	due := a.copiesDiffer && len(recent) > 0
	r.mu.Unlock()
	if !due {
		return false, nil
	}
	return r.repeatAfresh(scenario, recent)
}

// repeatAfresh repeats runs in new processes, until one shows what its snapshot has hidden.
func (r *Runner) repeatAfresh(scenario string, runs []pastRun) (hidden bool, _ error) {
	printable.Fprintf(r.Notices(), "zoobreak: %s: repeating %d of the earlier runs without a snapshot\n", scenario, len(runs))
	for batch := range slices.Chunk(runs, r.Size()) {
		fresh, errs := make([]*outcome.Outcome, len(batch)), make([]error, len(batch))
		var running sync.WaitGroup
		for i, x := range batch {
			running.Go(func() { fresh[i], errs[i] = r.Outcome(x.trial.For(trial.FinalAudit)) })
		}
		running.Wait()
		if err := errors.Join(errs...); err != nil {
			return true, err // the passes remain in doubt
		}
		for i, x := range batch {
			if x.hid(fresh[i]) {
				printable.Fprintf(r.Notices(), "zoobreak: %s: seed %s does not pass without a snapshot (%s)\n", scenario, x.outcome.Seed, difference(x.outcome, fresh[i]))
				return true, nil
			}
		}
	}
	return false, nil
}

// hid reports whether the run's repetition has a finding that the run did not have, or lacks the verdict that it had.
func (x pastRun) hid(fresh *outcome.Outcome) bool {
	seen := signatures(x.outcome)
	return stoppedShort(fresh) && !stoppedShort(x.outcome) ||
		slices.ContainsFunc(signatures(fresh), func(s string) bool { return !slices.Contains(seen, s) })
}
