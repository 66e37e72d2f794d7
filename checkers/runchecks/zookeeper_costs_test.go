package runchecks

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

func TestOnlyExistsLeavesAWatchOnANodeThatIsGone(t *testing.T) {
	const gone = "/lock/n0000000001"
	watching := func(op wire.OpCode, path wire.Path) *history.Log {
		return &history.Log{
			End:   &history.End{},
			Facts: []history.Fact{{Seq: 1, Kind: history.NodeCreated, Path: gone, Zxid: 1}, {Seq: 2, Kind: history.NodeDeleted, Path: gone, Zxid: 2}},
			Ops: []history.Op{
				{Client: 1, Kind: history.Wire, Name: history.Handshake, Status: history.OK},
				{Call: 3, Return: 4, Client: 1, Kind: history.Wire, Name: op.String(), Path: path, Watches: true, Code: wire.NoNode},
			},
		}
	}
	require.Len(t, ClientCosts(watching(wire.OpExists, gone)), 1)
	require.Empty(t, ClientCosts(watching(wire.OpGetData, gone)))
	require.Empty(t, ClientCosts(watching(wire.OpExists, "/lock/n0000000002")), "that node may still come")
}

func TestAFailoverIsSlowIfOneHandshakeTakesTheSession(t *testing.T) {
	const second = clock.Instant(time.Second)
	waiting := func(wait clock.Instant, fault string) *history.Log {
		first := history.Op{Call: 1, Return: 2, Client: 1, Kind: history.Wire, Name: history.Handshake, Session: 7}
		again := first
		first.Status, first.Detail = history.OK, &history.Detail{TimeoutMillis: 9000}
		again.Call, again.Return, again.CallAt, again.ReturnAt = 4, 5, second, second+wait
		return &history.Log{End: &history.End{}, Ops: []history.Op{first, again}, Facts: []history.Fact{
			{Seq: 3, Kind: history.FaultOn, Fault: &history.Fault{Kind: fault}, Hosts: &history.Hosts{Servers: []int{1}}},
			{Seq: 6, At: 10 * second, Kind: history.SessionExpired, Session: 7},
		}}
	}
	require.Len(t, ClientCosts(waiting(9*second, "pause")), 1)
	require.Empty(t, ClientCosts(waiting(3*second, "pause")))
	require.Empty(t, ClientCosts(waiting(9*second, "cut")), "the client may have had no way to the others")

	for library, named := range map[string]bool{"github.com/go-zookeeper/zk": true, "example.org/own": false} {
		log := waiting(9*second, "pause")
		log.Facts = append(log.Facts, history.Fact{Seq: 7, Kind: history.Dialed, Client: 1, Guest: &history.Guest{Library: library, ZooKeeper: true}})
		w := ClientCosts(log)[0]
		require.Equal(t, named, warnings.Accepts("go-zookeeper/slow-handshake", w))
		require.True(t, warnings.Accepts("slow-failover", w))
	}
}
