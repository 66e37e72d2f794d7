package progress

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/reports"
)

func TestShrinkingNamesOnlyABudgetThatIsKnown(t *testing.T) {
	assert.Contains(t, Shrinking(reports.ShrinkStep{Runs: 3}, 12), "run 3 of at most 12: down to")
	assert.Contains(t, Shrinking(reports.ShrinkStep{Runs: 3}, 0), "run 3: down to")
}
