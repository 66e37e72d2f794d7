package faults_test

import (
	"context"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/wire"
)

// street is the network before the layer, and the host behind it; both write down what
// they are asked to do.
type street struct {
	menu   *faults.Menu
	layer  *faults.Layer
	now    clock.Instant
	sent   map[net.Conn][]byte
	closed []net.Conn
	inside []net.Event
}

func (s *street) Listen(net.Port)        {}
func (s *street) Dial(net.Addr) net.Conn { return 99 }
func (s *street) Pause(net.Conn)         {}
func (s *street) Resume(net.Conn)        {}
func (s *street) Close(c net.Conn)       { s.closed = append(s.closed, c) }
func (s *street) Send(c net.Conn, b []byte) bool {
	s.sent[c] = append(s.sent[c], b...)
	return true
}

func open() *street {
	s := &street{menu: faults.NewMenu(), sent: map[net.Conn][]byte{}}
	s.layer = faults.NewLayer(s.menu, 3, s, func() clock.Instant { return s.now }, func(ev net.Event) {
		s.inside = append(s.inside, ev)
	})
	return s
}

func frame(body interface{ Encode(*wire.Encoder) }) []byte {
	var e wire.Encoder
	mark := e.Begin()
	body.Encode(&e)
	e.End(mark)
	return e.Buf
}

func reply(op wire.OpCode, r wire.Reply) []byte {
	var e wire.Encoder
	mark := e.Begin()
	r.Encode(&e, op)
	e.End(mark)
	return e.Buf
}

// enter is a client that has a session.
func (s *street) enter(c net.Conn, session wire.SessionID) {
	s.layer.NetEvent(net.Event{Kind: net.Accepted, Conn: c, Port: host.ClientPort})
	s.say(c, frame(&wire.ConnectRequest{}))
	s.layer.Send(c, frame(&wire.ConnectResponse{Session: session, Password: make([]byte, 16)}))
	delete(s.sent, c)
}

func (s *street) say(c net.Conn, b []byte) {
	s.layer.NetEvent(net.Event{Kind: net.Received, Conn: c, Data: b})
}

func ask(xid int32, op wire.OpCode, path wire.Path) []byte {
	return frame(&wire.Request{Xid: xid, Op: op, Path: path, Data: []byte{}, ACL: wire.WorldACL(wire.PermAll)})
}

func made(xid int32, path wire.Path) []byte {
	return reply(wire.OpCreate, wire.Reply{Xid: xid, Zxid: 7, Path: path})
}

func event(path wire.Path) []byte {
	return frame(&wire.Notification{Zxid: -1, Type: wire.NodeDataChanged, Path: path})
}

func (s *street) arm(t *testing.T, x faults.Spec) *faults.Fault {
	f, err := s.menu.Arm(x)
	require.NoError(t, err)
	return f
}

func join(all ...[]byte) []byte { return slices.Concat(all...) }

// The replies before the lost one arrive, also of the same write; it and those behind it do
// not, and the host hears that the client has gone.
func TestALostReplyEndsTheConnection(t *testing.T) {
	s := open()
	s.enter(1, 5)
	lost := s.arm(t, faults.Spec{Kind: faults.LoseReply, Op: "create", Path: "/a/*", Nth: 2})
	s.say(1, join(ask(1, wire.OpCreate, "/a/x"), ask(2, wire.OpPing, ""), ask(3, wire.OpCreate, "/b"), ask(4, wire.OpCreate, "/a/s-"), ask(5, wire.OpPing, "")))
	first := join(made(1, "/a/x"), reply(wire.OpPing, wire.Reply{Xid: wire.XidPing}), made(3, "/b"))
	s.layer.Send(1, join(first, made(4, "/a/s-0000000001"), reply(wire.OpPing, wire.Reply{Xid: wire.XidPing})))
	require.Equal(t, first, s.sent[1])
	require.Equal(t, []net.Conn{1}, s.closed)
	require.Equal(t, 2, lost.Seen())
	require.Equal(t, []faults.Firing{{Server: 3, Session: 5, What: "create", Path: "/a/s-0000000001", Zxid: 7}}, lost.Firings())
	require.Equal(t, "lose-reply create /a/* nth 2: create /a/s-0000000001 of 0x5 at server 3", lost.String())

	require.NotEqual(t, net.Closed, s.inside[len(s.inside)-1].Kind, "the host is in the middle of its own event")
	require.Equal(t, s.now, s.layer.Due())
	s.layer.Wake()
	require.Equal(t, net.Event{Kind: net.Closed, Conn: 1}, s.inside[len(s.inside)-1])
	require.Equal(t, clock.Never, s.layer.Due())
}

// A host that closes the connection by itself is not told that it has ended.
func TestALostReplyToWhoIsClosedAnyway(t *testing.T) {
	s := open()
	s.enter(1, 5)
	s.arm(t, faults.Spec{Kind: faults.LoseReply, Op: "closeSession"})
	s.say(1, frame(&wire.Request{Xid: 1, Op: wire.OpCloseSession}))
	s.layer.Send(1, reply(wire.OpCloseSession, wire.Reply{Xid: 1, Zxid: 9}))
	s.layer.Close(1)
	s.layer.Wake()
	require.Empty(t, s.sent[1])
	require.Equal(t, net.Received, s.inside[len(s.inside)-1].Kind)
}

func TestRefusedWritesAreNotCounted(t *testing.T) {
	s := open()
	s.enter(1, 5)
	lost := s.arm(t, faults.Spec{Kind: faults.LoseReply, Op: "*"})
	s.say(1, ask(1, wire.OpCreate, "/a"))
	s.layer.Send(1, reply(wire.OpCreate, wire.Reply{Xid: 1, Zxid: 7, Err: wire.NodeExists}))
	multi := wire.Request{Xid: 2, Op: wire.OpMulti, Ops: []wire.Op{{Type: wire.OpCheck, Path: "/a"}}}
	s.say(1, frame(&multi))
	s.layer.Send(1, reply(wire.OpMulti, wire.Reply{Xid: 2, Zxid: 8, Results: []wire.Result{{Type: wire.OpError, Err: wire.BadVersion}}}))
	require.Zero(t, lost.Seen())
	s.say(1, ask(3, wire.OpExists, "/a"))
	s.layer.Send(1, reply(wire.OpExists, wire.Reply{Xid: 3, Zxid: 8, Err: wire.NoNode}))
	require.Len(t, lost.Firings(), 1, "a read has no effect either way")
}

// Nothing overtakes an event that is late, and what is late keeps its order.
func TestWhatIsBehindALateEventIsLate(t *testing.T) {
	s := open()
	s.enter(1, 5)
	s.enter(2, 6)
	late := s.arm(t, faults.Spec{Kind: faults.DelayWatch, Path: "/a", Delay: clock.Span(time.Second)})
	s.arm(t, faults.Spec{Kind: faults.DelayWatch, Path: "/b", Delay: clock.Span(time.Millisecond)})
	s.say(1, ask(1, wire.OpCreate, "/x"))
	s.layer.Send(1, join(event("/other"), event("/a"), made(1, "/x")))
	s.layer.Send(1, event("/b"))
	s.layer.Send(2, event("/a"))
	require.Equal(t, event("/other"), s.sent[1])
	require.Equal(t, event("/a"), s.sent[2], "once, so the second client is told in time")
	require.Equal(t, faults.Firing{Server: 3, Session: 5, What: "dataChanged", Path: "/a"}, late.Firings()[0])
	require.Equal(t, clock.Instant(time.Second), s.layer.Due())
	s.layer.Wake()
	require.Equal(t, event("/other"), s.sent[1])
	s.now = s.layer.Due()
	s.layer.Wake()
	require.Equal(t, join(event("/other"), event("/a"), made(1, "/x"), event("/b")), s.sent[1])
	s.layer.Send(1, event("/a"))
	require.True(t, slices.Equal(s.sent[1][len(s.sent[1])-len(event("/a")):], event("/a")), "it is over")
}

// A connection that the server closes ends behind what is held.
func TestAConnectionClosesBehindALateEvent(t *testing.T) {
	s := open()
	s.enter(1, 5)
	s.arm(t, faults.Spec{Kind: faults.DelayWatch, Delay: clock.Span(time.Second)})
	s.layer.Send(1, event("/a"))
	s.layer.Close(1)
	require.Empty(t, s.closed)
	before := len(s.inside)
	s.say(1, ask(1, wire.OpPing, ""))
	require.Len(t, s.inside, before, "the host is done with it")
	s.now = s.layer.Due()
	s.layer.Wake()
	require.Equal(t, event("/a"), s.sent[1])
	require.Equal(t, []net.Conn{1}, s.closed)
}

// What is held is bounded as what a slow client leaves waiting is: the host is told to stop,
// and when to go on.
func TestWhatIsHeldIsBounded(t *testing.T) {
	s := open()
	s.enter(1, 5)
	s.arm(t, faults.Spec{Kind: faults.DelayWatch, Delay: clock.Span(time.Second)})
	big := reply(wire.OpGetData, wire.Reply{Xid: 1, Data: make([]byte, 100<<10)})
	require.True(t, s.layer.Send(1, event("/a")))
	for _, room := range []bool{true, true, false, false} {
		s.say(1, ask(1, wire.OpGetData, "/a"))
		require.Equal(t, room, s.layer.Send(1, big))
	}
	s.now = s.layer.Due()
	s.layer.Wake()
	require.Equal(t, net.Event{Kind: net.Writable, Conn: 1}, s.inside[len(s.inside)-1])
	require.Len(t, s.sent[1], len(event("/a"))+4*len(big))
	s.say(1, ask(1, wire.OpGetData, "/a"))
	require.True(t, s.layer.Send(1, big))
}

func TestTimesAndSessions(t *testing.T) {
	s := open()
	s.enter(1, 5)
	s.enter(2, 6)
	f := s.arm(t, faults.Spec{Kind: faults.DelayWatch, Session: 6, Nth: 2, Times: 2, Delay: 1})
	for range 5 {
		s.layer.Send(1, event("/a"))
		s.layer.Send(2, event("/a"))
	}
	require.Len(t, f.Firings(), 2)
	require.Equal(t, 3, f.Seen(), "nobody looks any more")
}

// Two faults that wait for one reply are two lost replies: the later one says that it fired
// only when it did.
func TestFaultsTakeTurns(t *testing.T) {
	s := open()
	lose := faults.Spec{Kind: faults.LoseReply, Op: "exists"}
	first, second := s.arm(t, lose), s.arm(t, lose)
	for conn := net.Conn(1); conn <= 3; conn++ {
		s.enter(conn, 5)
		s.say(conn, ask(1, wire.OpExists, "/a"))
		s.layer.Send(conn, reply(wire.OpExists, wire.Reply{Xid: 1, Zxid: wire.Zxid(conn)}))
		if conn == 1 {
			require.Len(t, first.Firings(), 1)
			require.Empty(t, second.Firings())
			require.Equal(t, 1, second.Seen())
			require.Equal(t, []*faults.Fault{second}, s.menu.Unfired())
		}
	}
	require.Equal(t, wire.Zxid(1), first.Firings()[0].Zxid)
	require.Len(t, second.Firings(), 1)
	require.Equal(t, wire.Zxid(2), second.Firings()[0].Zxid)
	require.NotContains(t, s.sent, net.Conn(1))
	require.NotContains(t, s.sent, net.Conn(2))
	require.Contains(t, s.sent, net.Conn(3), "both are over")
}

// The numbers may be as large as they get.
func TestTheLastOfAll(t *testing.T) {
	s := open()
	s.enter(1, 5)
	never := s.arm(t, faults.Spec{Kind: faults.DelayWatch, Nth: math.MaxInt, Delay: 1})
	always := s.arm(t, faults.Spec{Kind: faults.DelayWatch, Nth: 2, Times: math.MaxInt, Delay: 1})
	for range 4 {
		s.layer.Send(1, event("/a"))
	}
	require.Empty(t, never.Firings())
	require.Equal(t, 4, never.Seen(), "it still counts")
	require.Len(t, always.Firings(), 3)
}

func TestWhatIsWithdrawnDoesNotHappen(t *testing.T) {
	s := open()
	s.enter(1, 5)
	f := s.arm(t, faults.Spec{Kind: faults.DelayWatch, Delay: 1})
	require.Equal(t, []*faults.Fault{f}, s.menu.Unfired())
	f.Withdraw()
	require.Empty(t, s.menu.Unfired())
	s.layer.Send(1, event("/a"))
	require.Equal(t, event("/a"), s.sent[1])
	require.Equal(t, "delay-watch by 1ns: never fired (0 matched)", f.String())
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	require.EqualError(t, f.Wait(ctx), "faults: delay-watch by 1ns has not fired (0 matched): context canceled")
	require.Equal(t, []*faults.Fault{f}, s.menu.Faults())
}

func TestPatterns(t *testing.T) {
	for _, c := range []struct {
		pattern string
		path    wire.Path
		matches bool
	}{
		{"", "/anything/at all", true}, {"/a", "/a", true}, {"/a", "/ab", false}, {"/a", "/a/b", false}, {"/a/*", "/a/b", true}, {"/a/*", "/a", false},
		{"/a/*", "/a/b/c", false}, {"/a/**", "/a/b/c", true}, {"/*/lock-*", "/x/lock-0000000001", true}, {"/*/lock-*", "/x/y/lock-1", false}, {"/**", "/", true}, {"/a.b", "/axb", false},
	} {
		s := open()
		s.enter(1, 5)
		f := s.arm(t, faults.Spec{Kind: faults.LoseReply, Op: "exists", Path: c.pattern})
		s.say(1, ask(1, wire.OpExists, c.path))
		s.layer.Send(1, reply(wire.OpExists, wire.Reply{Xid: 1}))
		require.Equal(t, c.matches, len(f.Firings()) == 1, "%q and %q", c.pattern, c.path)
	}
}

func TestWhatCannotBe(t *testing.T) {
	for want, s := range map[string]faults.Spec{
		`faults: there is no kind "lose"; there are lose-reply and delay-watch`:                        {Kind: "lose"},
		`faults: lose-reply: nth is -1, and is counted from 1`:                                         {Kind: faults.LoseReply, Op: "create", Nth: -1},
		`faults: lose-reply: times is -2, and must be at least 1`:                                      {Kind: faults.LoseReply, Op: "create", Times: -2},
		`faults: lose-reply: the path "a" does not begin with a slash`:                                 {Kind: faults.LoseReply, Op: "create", Path: "a"},
		`faults: lose-reply: a reply that is lost has no delay`:                                        {Kind: faults.LoseReply, Op: "create", Delay: 1},
		`faults: delay-watch: the delay is 0s, and must be positive`:                                   {Kind: faults.DelayWatch},
		`faults: delay-watch: a watch event has no operation, but "create" is given`:                   {Kind: faults.DelayWatch, Op: "create", Delay: 1},
		`faults: lose-reply: there is no operation "creat"; there are *, addWatch, auth, check, check`: {Kind: faults.LoseReply, Op: "creat"},
		`faults: lose-reply: there is no operation ""; there are *, addWatch, auth, check, checkWatch`: {Kind: faults.LoseReply},
	} {
		_, err := faults.NewMenu().Arm(s)
		require.ErrorContains(t, err, want)
	}
}

// With nothing asked for, whatever the segments, a client gets the bytes that the host sends,
// and the host those of the client.
func TestALayerWithoutFaultsIsNotThere(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := open()
		s.layer.NetEvent(net.Event{Kind: net.Accepted, Conn: 1, Port: host.ClientPort})
		var asked, answered []byte
		asked = append(asked, frame(&wire.ConnectRequest{})...)
		answered = append(answered, frame(&wire.ConnectResponse{Session: 5})...)
		for xid := range int32(rapid.IntRange(0, 8).Draw(t, "requests")) {
			asked = append(asked, ask(xid, wire.OpCreate, "/a")...)
			if rapid.Bool().Draw(t, "event") {
				answered = append(answered, event("/a")...)
			}
			answered = append(answered, made(xid, "/a")...)
		}
		for len(asked) > 0 {
			n := rapid.IntRange(1, len(asked)).Draw(t, "segment")
			s.say(1, asked[:n])
			require.Equal(t, asked[:n], s.inside[len(s.inside)-1].Data)
			asked = asked[n:]
		}
		want := answered
		for len(answered) > 0 {
			n := rapid.IntRange(1, len(answered)).Draw(t, "segment")
			s.layer.Send(1, answered[:n:n])
			answered = answered[n:]
		}
		require.Equal(t, want, s.sent[1])
		require.Equal(t, clock.Never, s.layer.Due())
		s.layer.NetEvent(net.Event{Kind: net.Closed, Conn: 1})
		require.Empty(t, s.layer.Disconnect(5))
	})
}
