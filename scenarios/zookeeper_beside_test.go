package scenarios_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// besideZooKeeper has the servers 1 to 3 of ZooKeeper, the brokers 4 and 5, and the database 6.
func besideZooKeeper(t *testing.T, faults string) *scenarios.Scenario {
	realproc.Need(t)
	s, _, err := spec.Read(fmt.Appendf(nil, `{"zookeeper": 3, "faults": %s, "roles": [
		{"name": "broker", "server": true, "count": 2, "command": "sleep 99"}, {"name": "db", "server": true, "command": "sleep 99"}]}`, faults))
	require.NoError(t, err)
	return s
}

func TestZooKeepersPatternsObeyTheFile(t *testing.T) {
	for faults, c := range map[string]struct {
		aimed int   // of 40 plans
		named []int // by those plans
	}{
		`{}`:                       {26, []int{1, 2, 3, 4, 5, 6}},
		`{"roles": ["broker"]}`:    {26, []int{4, 5}},
		`{"spare": ["db"]}`:        {26, []int{1, 2, 3, 4, 5}},
		`{"roles": ["zookeeper"]}`: {},
		`{"kinds": ["kill"]}`:      {},
	} {
		s, aimed := besideZooKeeper(t, faults), 0
		var named []int
		for seed := uint64(1); seed <= 40; seed++ {
			p := s.Draw(seed)
			require.NoError(t, s.Admit(p), faults)
			if !p.AimsAtZooKeeper {
				continue
			}
			aimed++
			for _, f := range p.Faults {
				servers, _ := f.Who.Named()
				named = append(named, servers...)
				restarts := f.Kind == fault.Kill || f.Kind == fault.PowerLoss
				assert.False(t, restarts && slices.Max(append(servers, 0)) > 3, "%s restarts a server of the user", f)
			}
		}
		slices.Sort(named)
		assert.Equal(t, c.aimed, aimed, faults)
		assert.Equal(t, c.named, slices.Compact(named), faults)
	}
}
