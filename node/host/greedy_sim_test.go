package host_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/wire"
)

// Ten megabytes of replies, of which the network keeps 64 KiB, reach a client that asked for
// all of them at once, in order; what it asked for behind them is answered behind them.
func TestAGreedyClientIsServedAsItTakes(t *testing.T) {
	w := newWorldWith(t, 3, sim.Config{Link: sim.LocalLink, TCP: simnet.TCP{Window: 8 << 10, Unsent: 64 << 10}}, func(c *node.Config) { c.SendAhead = 16 << 10 })
	w.target = w.choose(false)
	w.create("/big", make([]byte, 50_000))
	w.Pass(time.Second)
	l, err := w.Dial()
	require.NoError(t, err)
	defer l.Close()
	var e wire.Encoder
	say := func(encode func(*wire.Encoder)) {
		mark := e.Begin()
		encode(&e)
		e.End(mark)
	}
	say((&wire.ConnectRequest{TimeoutMillis: 4000, Password: make([]byte, 16)}).Encode)
	l.Write(e.Buf)
	_, status := l.Frame()
	require.Equal(t, conformance.Came, status)
	e = wire.Encoder{}
	const reads = 200
	for i := range reads {
		say((&wire.Request{Xid: int32(i), Op: wire.OpGetData, Path: "/big"}).Encode)
	}
	say((&wire.Request{Xid: reads, Op: wire.OpDelete, Path: "/big", Version: -1}).Encode)
	l.Write(e.Buf)
	for i := range reads + 1 {
		frame, status := l.Frame()
		require.Equal(t, conformance.Came, status, "reply %d", i)
		op := wire.OpGetData
		if i == reads {
			op = wire.OpDelete
		}
		r, err := wire.DecodeReply(frame, op)
		require.NoError(t, err)
		require.Equal(t, int32(i), r.Xid)
		require.Equal(t, wire.OK, r.Err)
		require.Len(t, r.Data, map[bool]int{true: 50_000}[i < reads])
	}
}
