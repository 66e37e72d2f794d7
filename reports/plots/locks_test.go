package plots

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestAContestedLockHasALaneWithBothHolders(t *testing.T) {
	log := &history.Log{}
	for i, lock := range []string{"/shards/1", "/shards/2", "/shards/0", "/shards/0"} {
		done(log, 10*i, 10*i+5, history.Op{Client: 1 + i%2, Kind: history.Acquire, Name: lock, Status: history.OK})
	}
	found := outcome.Finding{Rule: "ME-belief", Evidence: []uint64{log.Ops[2].Call, log.Ops[3].Call}}
	c := NewTimeline(reports.Finding{Outcome: &outcome.Outcome{History: log}, Record: reports.Record{Finding: found}}).chart
	require.Equal(t, []string{"client A", "client B", "/shards/0"}, c.rows)
	require.Len(t, c.locks, 1)
	require.Equal(t, []string{"client A", "client B"}, []string{c.locks[0].holders[0].name, c.locks[0].holders[1].name})
}
