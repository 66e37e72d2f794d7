package hunt

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// isRefuted reports whether that is so for real processes, whose replays differ from a run only through its snapshot.
func (f *Found) isRefuted() bool { return f.profile().Processes && f.Unconfirmed() }

// confirm replays the plan, in new processes and with its history until one replay shows the finding. In a deterministic
// scenario every replay must have the digest of the first. Real processes are also compared with a run that may have started from
// a snapshot, so that a difference turns snapshots off. That is the earlier run of the plan, or without one the second replay.
func (t Triager) confirm(f *Found, signature string, earlier *outcome.Outcome) error {
	usesSnapshots := f.of.Processes
	if usesSnapshots {
		t.Enough = processReplays
	} else {
		earlier = nil
	}
	var first *outcome.Outcome
	for i := 0; i < f.Of; i++ {
		compared := i == 1 && earlier != nil && isSameRun(earlier, first)
		if i > 0 && (i == t.Enough || compared) && f.Reproduced == i {
			f.Of = i
			return nil
		}
		isWanted := f.Reproduced == 0 // no replay so far can be shown
		replay := f.of.Trial(trial.Confirm, f.Plan, (trial.History | trial.Trace | trial.CallSites).If(isWanted))
		replay.Fresh = isWanted && (i != 1 || !usesSnapshots)
		var out *outcome.Outcome
		var err error
		if i == 0 {
			first, err = t.replayFirst(replay.For(trial.Replay), earlier)
			out = first
		} else {
			out, err = t.replayAgain(f, replay, first)
		}
		if err != nil {
			t.endReplays(f, i)
			return fmt.Errorf("confirming: %w", err)
		}
		f.keep(out, signature)
		affordable := f.Reproduced == 0 || t.budget.Allows(effort.Sampling) // without one that shows it, no plan is kept
		if !f.of.Exact && f.Reproduced < t.Replays && affordable {
			f.Of = max(f.Of, min(i+2, mostReplays))
		}
	}
	return nil
}

// endReplays counts those that were made before an error. In a hunt, too few to show the finding do not refute it. A caller of
// Triage has no other run of the plan, and gets them as they were.
func (t Triager) endReplays(f *Found, made int) {
	f.Of = made
	if f.Reproduced == 0 && t.first != nil {
		f.Of, f.Mismatches, f.Outcome = 0, 0, nil
	}
}

// replayFirst reads the stacks of real processes too, which saves a replay. That counts only if it repeats the earlier run of its
// plan, in which nothing was read. Otherwise an ordinary one follows.
func (t Triager) replayFirst(replay trial.Trial, earlier *outcome.Outcome) (*outcome.Outcome, error) {
	if earlier != nil && lab.IsReadable(t.seen) {
		reading := replay
		reading.Keep |= trial.ProcessSites
		if out, err := t.runner.Outcome(reading); err == nil && isSameRun(out, earlier) {
			return out, nil
		}
	}
	out, err := t.runner.Outcome(replay)
	if err == nil && earlier != nil {
		_, err = t.auditIfDifferent(replay, earlier, out)
	}
	return out, err
}

// replayAgain counts a mismatch if a deterministic replay differs from the first.
func (t Triager) replayAgain(f *Found, replay trial.Trial, first *outcome.Outcome) (*outcome.Outcome, error) {
	out, err := t.runner.Outcome(replay)
	if err != nil || !f.of.Exact || lab.Agree(first, out) {
		return out, err
	}
	f.Mismatches++
	if !f.of.Guests { // nothing else keeps state in a worker
		return out, nil
	}
	return t.auditIfDifferent(replay, out, first)
}

// auditIfDifferent audits a run of a reused worker that differs from one in a new process, unless none is reused any more.
// It returns the run that counts: what only a reused worker shows is not confirmed.
func (t Triager) auditIfDifferent(replay trial.Trial, reused, fresh *outcome.Outcome) (*outcome.Outcome, error) {
	if lab.Agree(reused, fresh) || t.runner.Isolation(replay.Of.Key()) != nil {
		return reused, nil
	}
	x, err := t.runner.Audit(replay, reused)
	return x.Outcome, err
}

// keep counts a replay. It keeps the first that shows the finding, or else the first of all.
func (f *Found) keep(out *outcome.Outcome, signature string) {
	finding, shown := out.Find(signature)
	f.Outcome = cmp.Or(f.Outcome, out)
	if !shown {
		return
	}
	f.Reproduced++
	if f.Reproduced == 1 {
		f.Outcome, f.Finding = out, finding
	}
}
