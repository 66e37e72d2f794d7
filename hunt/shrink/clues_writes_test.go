package shrink

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestACitedChangeHasTheClassOfItsOwnRequest(t *testing.T) {
	const ms = 1_000_000
	log := &history.Log{
		Ops: []history.Op{{Call: 1, CallAt: 10*ms + 5, Session: 7, Xid: 3}, {Call: 2, CallAt: 12 * ms, Session: 8, Xid: 3}},
		Facts: []history.Fact{
			{Seq: 3, At: 13 * ms, Kind: history.NodeChanged, Zxid: 9},
			{Seq: 4, At: 13 * ms, Kind: history.Applied, Zxid: 9, Session: 7, Xid: 3},
		},
	}
	run := ReadClues(nil, log, &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{{Signature: "twice", Evidence: []uint64{3}}}}}})
	run.NameWrites(caveats.Timetable{
		{Class: "exists:/a", Times: []clock.Span{10 * ms}},
		{Class: "create:/a", Writes: true, Times: []clock.Span{10 * ms}},
		{Class: "delete:/b", Writes: true, Times: []clock.Span{12 * ms}},
	})
	require.Equal(t, []string{"create:/a"}, run.Evidence["twice"][0].Writes)
}
