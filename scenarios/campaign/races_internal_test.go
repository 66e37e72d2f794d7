package campaign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestOnlyASecondRunOfMinutesMayOutlastItsWorker(t *testing.T) {
	excused := func(rule string, duration time.Duration) bool {
		p := scenarios.Servers().Draw(1)
		p.Duration = clock.Span(duration)
		return tookTooLong(p.Compact(), &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{{Rule: rule}}}}})
	}
	assert.True(t, excused("worker-hung", 90*time.Second))
	assert.False(t, excused("worker-hung", 10*time.Second))
	assert.False(t, excused("worker-crashed", 90*time.Second))
}
