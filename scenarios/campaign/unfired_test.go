package campaign_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestOnlyAShortHuntMayMissADefaultFaultInEveryRun(t *testing.T) {
	const system = `{"name": "db", "probe": "sleep 0", %s
		"roles": [{"name": "db", "server": true, "disk": "ext4", "command": "sleep 60"}, {"name": "app", "command": "sleep 60"}]}`
	for name, c := range map[string]struct {
		file        string
		missed      fault.Kind
		runs, fired int // fired counts another kind in each run
		vacuous     bool
	}{
		"default":                {"", fault.Stall, 3, 1, false},
		"default, in one run":    {"", fault.Kill, 1, 1, false},
		"default, beside others": {`"with": ["pauses", "disk-errors"],`, fault.Stall, 3, 1, false},
		"long hunt":              {"", fault.Stall, 6, 1, true},
		"no fault fired":         {"", fault.Stall, 3, 0, true},
		"listed":                 {`"faults": {"kinds": ["isolate", "kill"]},`, fault.Kill, 3, 1, true},
		"added for servers":      {`"with": ["disk-errors"],`, fault.FailSync, 3, 1, true},
		"added for clients":      {`"with": ["pauses"],`, fault.Pause, 3, 1, true},
		"added for the start":    {`"with": ["startup-crashes"],`, fault.Kill, 3, 1, true},
	} {
		s, _, err := spec.Read(fmt.Appendf(nil, system, c.file))
		require.NoError(t, err, name)
		var result campaign.Result
		for seed := uint64(1); len(result.Runs) < c.runs; seed++ {
			if s.Story != nil && len(s.StoryOf(seed)) == 0 {
				continue
			}
			faults := []outcome.FaultCount{{Kind: string(c.missed), Armed: 1}, {Kind: string(fault.Isolate), Armed: c.fired, Fired: c.fired}}
			result.Add(campaign.RecordOf(s, seed, &outcome.Outcome{Verdict: outcome.Pass, Faults: faults}))
		}
		stored, err := json.Marshal(result.Runs)
		require.NoError(t, err)
		var merged campaign.Result
		require.NoError(t, json.Unmarshal(stored, &merged.Runs))
		assert.Equal(t, c.vacuous, len(merged.Summary().Hollow) > 0, name)
	}
}
