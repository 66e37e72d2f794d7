package page

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestAStepWithoutARecordIsOnItsOwnLane(t *testing.T) {
	log := &history.Log{Exchanges: []history.Exchange{{At: 2, Client: 3, Sent: "get"}}}
	log.Fact(history.Fact{At: 1, Kind: history.ClientStarted, Client: 1})
	log.Fact(history.Fact{At: 3, Kind: history.ProcessFailed, Client: 3, Guest: &history.Guest{Failure: &history.ProcessFailure{}}})
	d := look(reports.Finding{Outcome: &outcome.Outcome{History: log}, Record: reports.Record{Finding: outcome.Finding{Evidence: []uint64{2}}}}).Diagram
	require.Equal(t, []int{1, 2}, d.Story)
	require.Equal(t, "client C", d.Words[d.Lanes[d.Lane[1]]])
}
