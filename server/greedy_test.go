package server_test

import (
	"net"
	"runtime"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
	"github.com/zoobreak/zoobreak/internal/testkit/conformance/overtcp"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// raw speaks frames.
type raw struct {
	t testing.TB
	overtcp.Link
}

func dial(t testing.TB, addr string) raw {
	c, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	t.Cleanup(func() { c.Close() })
	r := raw{t, overtcp.Link{Conn: c}}
	r.say((&wire.ConnectRequest{TimeoutMillis: 30_000, Password: make([]byte, 16)}).Encode)
	r.hear()
	return r
}

func (r raw) say(all ...func(*wire.Encoder)) {
	var e wire.Encoder
	for _, encode := range all {
		mark := e.Begin()
		encode(&e)
		e.End(mark)
	}
	_, err := r.Conn.Write(e.Buf)
	require.NoError(r.t, err)
}

func (r raw) hear() []byte {
	frame, status := r.Frame()
	require.Equal(r.t, conformance.Came, status)
	return frame
}

// A client that asks for 300 MB in one segment and is slow to take them costs the server
// neither the memory nor the connection, and others are answered meanwhile.
func TestAGreedyClientCostsNoMemory(t *testing.T) {
	slowtest.Mark(t)
	defer debug.SetGCPercent(debug.SetGCPercent(100)) // the limit below is for the default GOGC
	s := start(t, server.Config{Dir: t.TempDir(), Client: "127.0.0.1:0"})
	ready(t, s)
	greedy, other := dial(t, s.Addrs().Client), dial(t, s.Addrs().Client)
	create := wire.Request{Xid: 1, Op: wire.OpCreate, Path: "/big", Data: make([]byte, 1_000_000), ACL: wire.WorldACL(wire.PermAll)}
	greedy.say(create.Encode)
	greedy.hear()
	const reads = 300
	var all []func(*wire.Encoder)
	for i := range reads {
		all = append(all, (&wire.Request{Xid: int32(i), Op: wire.OpGetData, Path: "/big"}).Encode)
	}
	greedy.say(all...)
	var most uint64
	for i := range reads {
		if i%10 == 0 {
			other.say((&wire.Request{Xid: int32(i), Op: wire.OpExists, Path: "/big"}).Encode)
			other.hear()
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			most = max(most, m.HeapAlloc)
		}
		r, err := wire.DecodeReply(greedy.hear(), wire.OpGetData)
		require.NoError(t, err)
		require.Equal(t, int32(i), r.Xid)
		require.Len(t, r.Data, 1_000_000)
	}
	require.Less(t, most, uint64(150<<20))
	require.NoError(t, s.Stop())
}

// A real ZooKeeper 3.8.0 sends the reply to a multiRead whole, also where it is longer than
// jute.maxbuffer: 12,000,997 bytes for twelve times this node. One beyond its memory ends it.
func TestAMultiReadMayBeLongerThanARequest(t *testing.T) {
	s := start(t, server.Config{Version: wire.Version38, Dir: t.TempDir(), Client: "127.0.0.1:0"})
	ready(t, s)
	c := dial(t, s.Addrs().Client)
	c.say((&wire.Request{Xid: 1, Op: wire.OpCreate, Path: "/big", Data: make([]byte, 1_000_000), ACL: wire.WorldACL(wire.PermAll)}).Encode)
	c.hear()
	for parts, length := range map[int]int{12: 12_000_997, 100: 16} {
		r := wire.Request{Xid: 2, Op: wire.OpMultiRead}
		for range parts {
			r.Ops = append(r.Ops, wire.Op{Type: wire.OpGetData, Path: "/big"})
		}
		c.say(r.Encode)
		require.Len(t, c.hear(), length)
	}
}
