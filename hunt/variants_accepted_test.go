package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestAHuntSaysWhichAcceptanceItExamines(t *testing.T) {
	sample := func(defect string) Found {
		return Found{Scenario: &scenarios.Scenario{Name: "locks"}, Finding: outcome.Finding{Defect: defect}}
	}
	var steps []string
	c := Config{Accept: []string{"seen-once", "seen-twice"}}
	c.AfterSeeds = func(step string) { steps = append(steps, step) }
	h := &hunt{Config: c, summary: newSummary(c.Accept)}
	h.accepted = map[string][]Found{"seen-once": {sample("a")}, "seen-twice": {sample("a"), sample("b")}}

	h.warnOfAcceptedVariants()
	require.Equal(t, []string{`checking whether the acceptance of "seen-twice" covers several bugs`}, steps)
}
