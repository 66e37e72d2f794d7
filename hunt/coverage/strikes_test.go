package coverage_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/coverage"
)

// An ensemble goes through all phases, and in each its leader is killed, which is recorded before the fault is.
func TestAFaultMeetsWhatWasBeforeIt(t *testing.T) {
	kill := []history.Fact{{At: 9, Server: 1, Kind: history.Stopped}, {At: 9, Kind: history.FaultOn, Note: "at 1s for 1s kill server 1"}}
	require.Empty(t, coverage.Strikes(&history.Log{Facts: kill}), "nobody tells of roles")
	var past []history.Fact
	for _, c := range []struct {
		fact history.Fact
		want coverage.Phase
	}{
		{history.Fact{Server: 2, Kind: history.Role, Note: "looking: started"}, coverage.Electing},
		{history.Fact{Server: 1, Kind: history.Role, Note: "leading"}, coverage.Establishing},
		{history.Fact{Server: 1, Kind: history.Established}, coverage.Degraded},
		{history.Fact{Server: 2, Kind: history.Role, Note: "observing"}, coverage.Syncing},
		{history.Fact{Server: 2, Kind: history.Synced}, coverage.Quiet},
		{history.Fact{Server: 1, Kind: history.Logged, Zxid: 1}, coverage.Writing},
		{history.Fact{Server: 1, Kind: history.Reconfiguring}, coverage.Reconfiguring},
		{history.Fact{Server: 1, Kind: history.Stopped}, coverage.Electing},
	} {
		past = append(past, c.fact)
		require.Equal(t, []coverage.Strike{{Kind: "kill", Phase: c.want}}, coverage.Strikes(&history.Log{Facts: slices.Concat(past, kill)}))
	}
}
