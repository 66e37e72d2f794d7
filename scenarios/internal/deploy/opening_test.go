package deploy_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestEachActionGetsEachOpeningInTurn(t *testing.T) {
	system := &deploy.System{Actions: []deploy.Action{{Name: "backup"}, {Name: "switchover"}}}
	menu := fault.Menu{
		Kinds: []fault.Kind{fault.Isolate, fault.Pause, fault.Kill}, Max: 3, Servers: 3, From: time.Second, Until: time.Minute, Session: 8 * time.Second,
	}
	early, late := fault.Clause{At: clock.Span(2 * time.Second)}, fault.Clause{At: clock.Span(50 * time.Second)}
	type combination struct {
		action, outage fault.Kind
		interrupted    bool
	}
	seen := map[combination]bool{}
	for turn := uint64(101); turn <= 116; turn++ {
		drawn := []fault.Clause{early, late}
		require.Equal(t, drawn, new(deploy.System).OpenWithAction(rng.New(turn), turn, menu, drawn))
		faults := system.OpenWithAction(rng.New(turn), turn, menu, drawn)
		require.Len(t, faults, 3)
		outage, action := faults[1], faults[2]
		assert.Equal(t, late, faults[0])
		assert.NoError(t, system.AdmitAction(action))
		assert.GreaterOrEqual(t, time.Duration(outage.For), 3*menu.Session)
		assert.LessOrEqual(t, time.Duration(action.At-outage.At).Abs(), menu.Session/4)
		seen[combination{action.Kind, outage.Kind, action.At < outage.At}] = true
	}
	assert.Len(t, seen, 10)
}
