package verdict_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestTheVerdictOfAGoTest(t *testing.T) {
	type result = verdict.Result
	for name, c := range map[string]struct {
		change func(*result)
		want   verdict.Status
	}{
		"seeds are left":           {func(r *result) { r.Missing = 5 }, verdict.Pass},
		"many seeds are left":      {func(r *result) { r.Missing = 5000 }, verdict.Pass},
		"half of a few are left":   {func(r *result) { r.Runs, r.Missing = 5, 5 }, verdict.Pass},
		"only a few of many ran":   {func(r *result) { r.Runs, r.Missing = 3, 97 }, verdict.Undecided},
		"a tenth are undecided":    {func(r *result) { r.Undecided = 2 }, verdict.Pass},
		"more are undecided":       {func(r *result) { r.Undecided = 3 }, verdict.Undecided},
		"an unfired fault":         {func(r *result) { r.Faults.All = map[string]outcome.Totals{"reset": {Armed: 20}} }, verdict.Pass},
		"a built-in check is idle": {func(r *result) { r.Tested.Examined["effects"] = 0 }, verdict.Pass},
		"its own check is unused":  {func(r *result) { r.Tested.Examined = nil }, verdict.Undecided},
		"the same in a few runs":   {func(r *result) { r.Tested.Examined, r.Runs = nil, 3 }, verdict.Pass},
		"nothing is conclusive":    {func(r *result) { r.Tested.Conclusive = 0 }, verdict.Undecided},
		"an incomplete recipe":     {func(r *result) { r.Tested.Incomplete = []string{"a lock"} }, verdict.Undecided},
		"that is accepted":         {func(r *result) { r.Tested.Conclusive, r.Accepted = 0, []string{"run-undecided"} }, verdict.Pass},
		"a violation":              {func(r *result) { r.Violated = []string{"a"} }, verdict.Fail},
		"a replay differs":         {func(r *result) { r.Mismatches = 1 }, verdict.Invalid},
	} {
		r := result{Runs: 20, Tested: verdict.Tested{Conclusive: 3, Examined: map[string]int{"own": 1}}}
		c.change(&r)
		require.Equal(t, c.want, verdict.GoTest{Checkers: []string{"own"}, OutOfTime: true}.Decide([]result{r}).Status, name)
	}
}

func TestAGoTestThatExpectsAFindingIgnoresOthers(t *testing.T) {
	findings := []outcome.Finding{{Rule: "a", Signature: "a: x"}, {Rule: "b", Signature: "b: y"}}
	hunt := []verdict.Result{{Runs: 3, Violated: []string{"a", "b"}, Findings: findings}}
	require.Equal(t, verdict.Pass, verdict.GoTest{Expect: "a: x"}.Decide(hunt).Status)
	require.True(t, verdict.GoTest{Expect: "a: y"}.Decide(hunt).Has(verdict.NotViolated))
}
