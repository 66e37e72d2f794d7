package hunt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// Each script is played undisturbed, and then with a mishap in each of its runs in turn. -rapid.checks plays more scripts.
func TestNoMishapLosesAFindingOrHidesASeed(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		s := drawScript(t)
		m := rapid.SampledFrom([]mishap{canceled, interrupted, timedOut, overdue, lostWorker}).Draw(t, "mishap")
		whole := s.play("", 0)
		require.NoError(t, whole.err)
		whole.requireHonest(t, "undisturbed")
		for at, order := range whole.workers.orders {
			where := fmt.Sprintf("%s in run %d, for %s", m, at+1, order.Purpose.Name)
			p := s.play(m, at+1)
			if m != overdue || len(p.seen) > 0 { // a run that may hang is an error, unless there is a finding to report
				require.NoError(t, p.err, where)
			}
			p.requireHonest(t, where)
			p.requireNothingLost(t, whole, where)
		}
	})
}

// requireHonest checks what a hunt says of itself.
func (p played) requireHonest(t *rapid.T, where string) {
	accounted := slices.Clone(p.seeds)
	for _, r := range p.LeftOut {
		for seed := r.From; seed <= r.To; seed++ {
			accounted = append(accounted, seed)
		}
	}
	require.ElementsMatch(t, []uint64{1, 2, 3}[:p.workers.Seeds], accounted, "each seed has a result or is left out; %s", where)
	if len(p.LeftOut) > 0 {
		require.NotEqual(t, verdict.Pass, p.Verdict().Status, "with seeds left out; %s", where)
	}
	carried := map[string]int{}
	for _, o := range p.workers.orders {
		carried[o.Purpose.Name]++
	}
	require.Equal(t, carried, p.byPurpose, where)
}

func (p played) requireNothingLost(t *rapid.T, whole played, where string) {
	var told []string
	for _, f := range p.found {
		told = append(told, f.Finding.Signature)
		_, shown := f.Outcome.Find(f.Finding.Signature)
		require.True(t, f.Plan != nil && (shown || f.Unconfirmed()), "a finding has its plan and its run; %s", where)
		require.False(t, f.Unconfirmed() && p.workers.mishap != lostWorker, "a halt refutes nothing; %s", where)
	}
	for _, f := range p.seen {
		require.Contains(t, told, f.Finding.Signature, "what was announced is reported; %s", where)
	}
	if w := p.workers; w.Workers == 1 && len(w.shown) > 0 {
		require.NotEmpty(t, told, where)
		if w.KeepGoing {
			require.Subset(t, told, w.shown, "what a complete run has shown is reported; %s", where)
		}
	}
	if whole.Verdict().Status != verdict.Pass {
		require.NotEqual(t, verdict.Pass, p.Verdict().Status, "a failure has become a pass; %s", where)
	}
}

// The properties above would also hold for scripts that reach little.
func TestScriptsReachTheUsualPurposes(t *testing.T) {
	t.Parallel()
	reached := map[string]int{}
	for kind := range scriptedKinds {
		for _, bugs := range [][]scriptedBug{nil, {{Seed: 1, Class: outcome.Bug, Needs: noFault}}, {{Seed: 2, Class: outcome.Bug, Needs: anyFault}}} {
			p := script{Kind: kind, Bugs: bugs, Seeds: 3, Workers: 1, Canary: 1, KeepGoing: true}.play("", 0)
			require.NoError(t, p.err)
			if bugs == nil {
				require.Equal(t, verdict.Pass, p.Verdict().Status, "%s: %v", kind, p.Verdict())
			}
			addUp(reached, p.byPurpose)
		}
	}
	for _, p := range []trial.Purpose{trial.Search, trial.Observe, trial.Repeat, trial.Draw, trial.Canary, trial.Shrink, trial.Replay, trial.Confirm, trial.Audit, trial.FinalAudit} {
		require.Positive(t, reached[p.Name], p.Name)
	}
}

func TestTheFailureOfAnObservingRunIsRunAndCountedOnce(t *testing.T) {
	t.Parallel()
	bug := scriptedBug{Seed: 1, Class: outcome.Bug, Needs: noFault}
	p := script{Kind: "real processes", Bugs: []scriptedBug{bug}, Seeds: 12, Workers: 2, KeepGoing: true}.play("", 0)
	require.NoError(t, p.err)
	require.Equal(t, 1, p.byPurpose[trial.Repeat.Name])
	require.Equal(t, map[string]int{"fail": 1, "pass": 11}, p.Verdicts)
	require.Equal(t, map[string]int{bug.finding().Signature: 1}, p.Failing)
	require.Zero(t, p.lostEntries())
	require.Equal(t, strings.Fields("1 2 3 4 5 6 7 8 9 10 11 12"), p.listed, "each seed is listed once, under its own name")
}

func TestAnObservingRunThatFailsOnlyInALaterRepetitionFailsTheHunt(t *testing.T) {
	t.Parallel()
	bug := scriptedBug{Seed: 1, Class: outcome.Bug, Needs: luck}
	p := script{Kind: "in Go", Bugs: []scriptedBug{bug}, Seeds: 12, Workers: 1, KeepGoing: true}.play("", 0)
	require.NoError(t, p.err)
	require.Equal(t, verdict.Fail, p.Verdict().Status)
	require.Equal(t, map[string]int{bug.finding().Signature: 1}, p.Failing)
	require.Len(t, p.found, 1)
}
