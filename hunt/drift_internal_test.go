package hunt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestASavedPlanIsStretchedOnlyAsFarAsAHuntDraws(t *testing.T) {
	const second = clock.Span(time.Second)
	for name, c := range map[string]struct {
		pattern               string
		length, longestOutage clock.Span
		scaled                bool
	}{
		"around the session":        {"basic", 6 * second, 0, true},
		"within the longest outage": {"basic", 6 * second, 20 * second, true},
		"the longest outage":        {"basic", 6 * second, 6 * second, false},
		"minutes":                   {"", 87 * second, 0, false},
		"a shrunk long cut":         {"long-cut", 6 * second, 0, false},
	} {
		p := &scenarios.Plan{Version: 1, Scenario: "program", Servers: 3, Clients: 1, Duration: 100 * second, Noise: scenarios.Noise{{Key: 1}}}
		p.Session, p.FollowSessions = 4*second, true
		p.Faults = []fault.Clause{{Kind: fault.Cut, Who: fault.Client(1), At: second, For: c.length, Pattern: c.pattern}}
		q := rescaled(p, c.longestOutage)
		if assert.Equal(t, c.scaled, q != nil, name) && c.scaled {
			assert.True(t, q.Faults[0].Scaled, name)
			assert.Equal(t, c.longestOutage, q.Faults[0].AtMost, name)
		}
	}
}
