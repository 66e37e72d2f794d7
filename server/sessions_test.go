package server_test

import (
	"net"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
	"github.com/zoobreak/zoobreak/internal/testkit/conformance/overtcp"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// speaker is a connection on which the test says every byte.
type speaker struct {
	t *testing.T
	overtcp.Link
}

// greet connects and says hello; there is no answer if the server does not want the client.
func greet(t *testing.T, addr string, hello wire.ConnectRequest) (speaker, wire.ConnectResponse, bool) {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	return greetOn(t, c, hello)
}

func greetOn(t *testing.T, c net.Conn, hello wire.ConnectRequest) (speaker, wire.ConnectResponse, bool) {
	t.Helper()
	t.Cleanup(func() { c.Close() })
	r := speaker{t, overtcp.Link{Conn: c}}
	if hello.Password == nil {
		hello.Password = make([]byte, 16)
	}
	r.say(hello.Encode)
	frame, status := r.Frame()
	if status != conformance.Came {
		return r, wire.ConnectResponse{}, false
	}
	w, err := wire.DecodeConnectResponse(frame)
	require.NoError(t, err)
	return r, w, true
}

func (r speaker) say(encode func(*wire.Encoder)) {
	var e wire.Encoder
	mark := e.Begin()
	encode(&e)
	e.End(mark)
	r.Write(e.Buf)
}

func (r speaker) ask(q wire.Request) wire.Reply {
	r.t.Helper()
	r.say(q.Encode)
	frame, status := r.Frame()
	require.Equal(r.t, conformance.Came, status)
	x, err := wire.DecodeReply(frame, q.Op)
	require.NoError(r.t, err)
	return x
}

// create asks for a node.
func (r speaker) create(path wire.Path, flags int32) wire.Reply {
	r.t.Helper()
	return r.ask(wire.Request{Xid: 1, Op: wire.OpCreate, Path: path, Data: []byte("x"), ACL: wire.WorldACL(wire.PermAll), Flags: flags})
}

// The last of three lets those read who have asked for it, and nobody else. When there are
// enough again it sends them away.
func TestAServerWithoutAQuorumIsReadOnly(t *testing.T) {
	slowtest.Mark(t)
	servers, addrs := ensemble(t, server.Config{ReadOnly: true, Words: []string{"*"}})
	at := addrs[0]
	c := connect(t, at)
	_, err := c.Create("/p", []byte("x"), 0, zk.WorldACL(zk.PermAll))
	require.NoError(t, err)
	require.Equal(t, "rw", ask(t, at, "isro"))
	for _, s := range servers[1:] {
		require.NoError(t, s.Stop())
	}
	require.Eventually(t, func() bool { return ask(t, at, "isro") == "ro" }, bound, 50*time.Millisecond)
	for _, word := range []string{"srvr", "stat"} {
		said := ask(t, at, word)
		require.Contains(t, said, "\nREAD-ONLY mode; serving only read-only clients\n")
		require.Contains(t, said, "\nMode: read-only\n")
	}
	_, _, ok := greet(t, at, wire.ConnectRequest{TimeoutMillis: 30_000})
	require.False(t, ok, "it has not asked for it")
	r, w, ok := greet(t, at, wire.ConnectRequest{TimeoutMillis: 30_000, ReadOnly: true})
	require.True(t, ok)
	require.True(t, w.ReadOnly)
	require.NotZero(t, w.Session)
	got := r.ask(wire.Request{Xid: 1, Op: wire.OpGetData, Path: "/p"})
	require.Equal(t, "x", string(got.Data))
	require.Equal(t, wire.NotReadOnly, r.create("/q", 0).Err)
	require.Contains(t, ask(t, at, "dump"), "Local Sessions(1):\n")
}

// A session that its server alone knows is made global for its first ephemeral node, where
// that is allowed, and goes on elsewhere from then on.
func TestLocalSessions(t *testing.T) {
	for _, upgrade := range []bool{false, true} {
		_, addrs := ensemble(t, server.Config{LocalSessions: true, UpgradeSessions: upgrade, Words: []string{"*"}})
		for i, at := range addrs {
			r, w, ok := greet(t, at, wire.ConnectRequest{TimeoutMillis: 30_000})
			require.True(t, ok)
			require.Contains(t, ask(t, at, "dump"), "Local Sessions(1):\n")
			require.Equal(t, wire.OK, r.create(wire.Path("/p"+string(rune('0'+i))), 0).Err)
			want := wire.EphemeralOnLocalSession
			if upgrade {
				want = wire.OK
			}
			require.Equal(t, want, r.create("/mine", wire.FlagEphemeral).Err)
			global := strings.Contains(ask(t, at, "dump"), "Global Sessions(1):\n")
			require.Equal(t, upgrade, global)
			_, again, ok := greet(t, addrs[(i+1)%3], wire.ConnectRequest{TimeoutMillis: 30_000, Session: w.Session, Password: w.Password})
			require.True(t, ok)
			require.Equal(t, upgrade, again.Session == w.Session, "elsewhere")
			r, again, ok = greet(t, at, wire.ConnectRequest{TimeoutMillis: 30_000, Session: w.Session, Password: w.Password})
			require.True(t, ok)
			require.Equal(t, w.Session, again.Session, "where it began")
			require.Equal(t, wire.OK, r.ask(wire.Request{Xid: 2, Op: wire.OpCloseSession}).Err)
			require.Contains(t, ask(t, at, "dump"), "Global Sessions(0):\n")
		}
	}
}
