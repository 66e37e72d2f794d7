package zootest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Client B looks, the node goes, and B begins to watch: that is the story, and not what came before.
func TestWhatAWaitingProgramDidLast(t *testing.T) {
	log := &history.Log{
		Ops: []history.Op{
			{Client: 2, Kind: history.Wire, Name: "exists", Path: "/config", Call: 1},
			{Client: 2, Kind: history.Wire, Name: "create", Path: "/lock", Call: 3},
			{Client: 2, Kind: history.Wire, Name: "exists", Path: "/lock", Call: 6},
			{Client: 2, Kind: history.Wire, Name: "connect", Call: 7},
			{Client: 1, Kind: history.Wire, Name: "create", Path: "/other", Call: 8},
		},
		Facts: []history.Fact{
			{Seq: 2, Server: 1, Kind: history.NodeDeleted, Note: "/lock", Zxid: 1},
			{Seq: 4, Server: 1, Kind: history.NodeDeleted, Note: "/lock", Zxid: 3},
			{Seq: 5, Server: 2, Kind: history.NodeDeleted, Note: "/lock", Zxid: 3},
		},
	}
	require.Equal(t, []uint64{3, 6, 4}, lastRequests(&checkers.Evidence{Log: log}, "client B"))
	require.Empty(t, lastRequests(&checkers.Evidence{Log: log}, "client C"))
}

// The last turn is that of who was granted the lock last, though another has asked later.
func TestTheLastTurn(t *testing.T) {
	log := &history.Log{Ops: []history.Op{
		{Client: 1, Kind: history.Acquire, Status: history.OK, Call: 1, Return: 6},
		{Client: 2, Kind: history.Acquire, Status: history.OK, Call: 2, Return: 3},
		{Client: 2, Kind: history.Release, Status: history.OK, Call: 4, Return: 5},
		{Client: 1, Kind: history.Release, Status: history.OK, Call: 7, Return: 8},
	}}
	require.Equal(t, []uint64{1, 7}, lastTurn(&checkers.Evidence{Log: log}))
}
