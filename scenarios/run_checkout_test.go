package scenarios

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/outcome"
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
		out, _ := recheckPass(&first, "cache", func(realTimes bool) (*outcome.Outcome, bool) {
			if realTimes {
				return &c.repeat, true
			}
			return &c.control, true
		})
		assert.Equal(t, c.verdict, out.Verdict, name)
		assert.Len(t, out.Warnings, c.warnings, name)
	}
}
