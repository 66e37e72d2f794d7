package scenarios

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestAPassThatItsRepeatDoesNotConfirmGetsAWarning(t *testing.T) {
	pass := outcome.Outcome{Verdict: outcome.Pass}
	fail := outcome.Outcome{Verdict: outcome.Fail, Checks: []outcome.Check{{Findings: []outcome.Finding{{Rule: "lost"}}}}}
	for name, c := range map[string]struct {
		repeat, control outcome.Outcome
		verdict         outcome.Verdict
		warnings        int
	}{
		"confirmed":         {pass, pass, outcome.Pass, 0},
		"refuted":           {fail, pass, outcome.Fail, 0},
		"undecided":         {outcome.Outcome{Verdict: outcome.Unknown}, pass, outcome.Pass, 1},
		"the control fails": {fail, fail, outcome.Pass, 1},
	} {
		first := pass
		cache := &SuspectCache{File: "cache", RealTimes: &recorded.Checkout{}, LaterDate: &recorded.Checkout{ShiftDays: 1}}
		counts, err := ControlCache(RunResult{Outcome: &first, Questions: Questions{Cache: cache}}, func(v Variation) (RunResult, error) {
			if v.Checkout == cache.RealTimes {
				return RunResult{Outcome: &c.repeat}, nil
			}
			return RunResult{Outcome: &c.control}, nil
		})
		assert.NoError(t, err, name)
		out := counts.Outcome
		assert.Equal(t, c.verdict, out.Verdict, name)
		assert.Len(t, out.Warnings, c.warnings, name)
	}
}
