package verdict_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestDecide(t *testing.T) {
	type results = []verdict.Result
	a, ab, gap := []string{"a"}, []string{"a", "b"}, []string{"nothing fired"}
	for _, c := range []struct {
		name    string
		results results
		code    int
		cause   verdict.Cause
	}{
		{"clean", results{{Runs: 3}}, 0, ""},
		{"a finding", results{{Runs: 3, Violated: a}}, 1, verdict.Violation},
		{"a finding, and gaps", results{{Runs: 3, Violated: a, Undecided: 1, Hollow: gap, Missing: 2, CutShort: true}}, 1, verdict.Violation},
		{"two of four undecided", results{{Runs: 4, Undecided: 2}}, 0, ""},
		{"a tenth undecided", results{{Runs: 30, Undecided: 3}}, 0, ""},
		{"over a tenth undecided", results{{Runs: 29, Undecided: 3}}, 2, verdict.UndecidedRuns},
		{"both undecided", results{{Runs: 2, Undecided: 2}}, 2, verdict.UndecidedRuns},
		{"accepted as undecided", results{{Runs: 4, Undecided: 3, Accepted: []string{"run-undecided"}}}, 0, ""},
		{"a test that did not look", results{{Runs: 4, Blind: []history.Warning{{Message: "no rival"}}}}, 2, verdict.Blind},
		{"a finding beside that", results{{Runs: 4, Violated: []string{"a"}, Blind: []history.Warning{{}}}}, 1, verdict.Violation},
		{"vacuous", results{{Runs: 3, Hollow: gap}}, 2, verdict.Vacuous},
		{"a missing shard", results{{Runs: 3, Missing: 3}}, 2, verdict.Incomplete},
		{"unconfirmed", results{{Runs: 3, Violated: a, Mismatches: 2}}, 70, verdict.Mismatch},
		{"unreadable", results{{Violated: a}, {Unreadable: "no plan"}}, 64, verdict.Unreadable},
		{"a missed canary", results{{Runs: 3, MissedCanary: "bug"}}, 70, verdict.CanaryMissed},
		{"a canary that findings hide", results{{Runs: 3, MissedCanary: "bug", Violated: a}}, 1, verdict.Violation},
		{"a canary that undecided runs hide", results{{Runs: 3, Undecided: 3, MissedCanary: "bug"}}, 2, verdict.CanaryMissed},
		{"as expected", results{{Runs: 1, Violated: a, Expected: a, Hollow: gap, CutShort: true}}, 0, ""},
		{"as expected, but unconfirmed", results{{Runs: 1, Violated: a, Expected: a, Mismatches: 1}}, 70, verdict.Mismatch},
		{"as expected, without a shard", results{{Runs: 1, Violated: a, Expected: a, Missing: 1}}, 2, verdict.Incomplete},
		{"more than expected", results{{Runs: 1, Violated: ab, Expected: a}}, 1, verdict.Violation},
		{"less than expected", results{{Runs: 9, Violated: a, Expected: ab}}, 1, verdict.NotViolated},
		{"not seen before an interrupt", results{{Runs: 1, Expected: a, Missing: 8}}, 2, verdict.Incomplete},
		{"expected of another scenario", results{{Violated: a, Expected: a}, {Violated: a}}, 1, verdict.Violation},
		{"shown by another scenario", results{{Expected: a}, {Violated: a, Expected: a}}, 1, verdict.NotViolated},
		{"ended by another's expected finding", results{{Violated: a, Expected: a, CutShort: true}, {CutShort: true}}, 2, verdict.Incomplete},
		{"a run that passes", results{verdict.OfRun(&outcome.Outcome{Verdict: outcome.Pass})}, 0, ""},
		{"a run that fails", results{verdict.OfRun(&outcome.Outcome{Verdict: outcome.Fail})}, 1, verdict.Violation},
		{"a vacuous run", results{verdict.OfRun(&outcome.Outcome{Verdict: outcome.Vacuous})}, 2, verdict.Vacuous},
		{"a run without a verdict", results{verdict.OfRun(&outcome.Outcome{})}, 2, verdict.UndecidedRuns},
	} {
		v := verdict.Decide(c.results...)
		require.Equal(t, c.code, v.Status.ExitCode(), c.name)
		if c.code == 0 {
			require.Empty(t, v.Reasons, c.name)
		} else {
			require.Equal(t, c.cause, v.Reasons[0].Cause, c.name)
		}
	}
}

var anyResult = rapid.Custom(func(t *rapid.T) verdict.Result {
	rules := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a", "b"}), 0, 2, rapid.ID)
	seldom := func(label string) bool { return rapid.IntRange(0, 7).Draw(t, label) == 7 }
	r := verdict.Result{Runs: 4, Violated: rules.Draw(t, "violated"), Expected: rules.Draw(t, "expected"), CutShort: seldom("cut short")}
	if seldom("undecided") {
		r.Undecided = rapid.IntRange(1, 4).Draw(t, "runs")
	}
	if seldom("hollow") {
		r.Hollow = []string{"gap"}
	}
	if seldom("mismatch") {
		r.Mismatches = 1
	}
	if seldom("canary") {
		r.MissedCanary = "bug"
	}
	return r
})

func TestNoResultImprovesAVerdictOrIsHiddenByIt(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		all, added := rapid.SliceOfN(anyResult, 0, 3).Draw(t, "all"), anyResult.Draw(t, "added")
		together := verdict.Decide(rapid.Permutation(append(all, added)).Draw(t, "order")...)
		require.Equal(t, max(verdict.Decide(all...).Status, verdict.Decide(added).Status), together.Status)
		require.Equal(t, together.Status == verdict.Pass, len(together.Reasons) == 0)
	})
}
