package native

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *server) close() *Pending {
	return s.session.Close(s.now, func(r wire.Reply, err error) { s.done = append(s.done, outcome{r, err}) })
}

// byUs is how a close ends that the service has not answered.
func byUs(unknown bool) outcome { return outcome{err: &Loss{byProgram, unknown}} }

// (1) A asks for the end of the session; (2) B does, too late; (3) were that the end of the
// client, A would be told of an end that the service may never have heard of.
func TestOnlyOneAsksForTheEnd(t *testing.T) {
	s := newServer(t, nil)
	s.attach(7)
	s.close()
	s.close()
	require.Equal(t, []outcome{byUs(false)}, s.done, "the second, at once")
	require.Empty(t, s.closed, "the first still waits")
	r := s.request()
	require.Equal(t, wire.OpCloseSession, r.Op)
	s.answer(r.Xid, 9, wire.OK, wire.OpCloseSession)
	require.Len(t, s.done, 2)
	require.NoError(t, s.done[1].err)
	require.Equal(t, []net.Conn{1}, s.closed)
}

// A close is done when it is answered, or when the service says that there is no session.
// What is not asked for, or not answered, is not done.
func TestWhatACloseKnows(t *testing.T) {
	for name, c := range map[string]struct {
		sent  bool // before it ends
		story func(s *server)
		want  outcome
	}{
		"never asked for":      {false, func(s *server) { s.session.Abandon(s.now) }, byUs(false)},
		"asked, not answered":  {true, func(s *server) { s.session.Abandon(s.now) }, byUs(true)},
		"the session was gone": {true, func(s *server) { s.event(net.Closed, nil); s.wait(pause); s.greeting(); s.welcome(0) }, outcome{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, nil)
			s.attach(7)
			if !c.sent {
				s.event(net.Closed, nil)
			}
			s.close()
			c.story(s)
			require.Equal(t, []outcome{c.want}, s.done)
			require.Equal(t, client.Closed, s.session.view)
		})
	}
}

// A server that goes before it answers an identity costs nothing: it is said once at the next.
func TestIdentitiesDoNotPileUp(t *testing.T) {
	s := newServer(t, nil)
	s.attach(7)
	s.submit(wire.OpAuth, "")
	s.request()
	s.answer(wire.XidAuth, 0, wire.OK, wire.OpAuth)
	for range 3 {
		s.reattach()
		require.Equal(t, wire.OpAuth, s.request().Op)
		require.Nil(t, s.frame(), "once")
	}
	s.answer(wire.XidAuth, 0, wire.OK, wire.OpAuth)
	require.Empty(t, s.violated)
	require.Len(t, s.done, 1)
}

// Whoever gave up was told that the write may have taken effect, and has looked, and goes on.
// It must not take effect after that because the connection breaks.
func TestWhatIsCanceledIsNotMadeAgain(t *testing.T) {
	for name, c := range map[string]struct {
		op  wire.OpCode
		end func(s *server, xid int32)
	}{
		"the connection breaks":              {wire.OpDelete, func(s *server, _ int32) { s.reattach() }},
		"the connection breaks, an identity": {wire.OpAuth, func(s *server, _ int32) { s.reattach() }},
		"the session is over": {wire.OpDelete, func(s *server, xid int32) {
			s.answer(xid, 5, wire.SessionExpired, wire.OpDelete)
			s.reattach()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, nil).as(client.Kazoo)
			s.attach(7)
			p := s.session.Submit(s.now, wire.Request{Op: c.op, Path: "/a"}, func(wire.Reply, error) { t.Error("nobody waits for it") })
			xid := s.request().Xid
			require.Equal(t, c.op.IsWrite(), s.session.Cancel(p))
			c.end(s, xid)
			require.Nil(t, s.frame())
		})
	}
}

// A call that is given up in the moment in which its answer comes leaves no watch: nobody has
// it, and nobody could remove it.
func TestACallThatFailsLeavesNoWatch(t *testing.T) {
	s := newServer(t, nil)
	s.attach(7)
	c := &Client{session: s.session}
	w := &watch{path: "/a", tell: func(client.Event, bool) { t.Error("nobody has it") }}
	p := s.session.submit(s.now, &Pending{req: wire.Request{Op: wire.OpGetData, Path: "/a", Watch: true}, arm: w, done: func(wire.Reply, error) {}})
	s.answer(s.request().Xid, 40, wire.OK, wire.OpGetData)
	require.Len(t, s.session.watches.every(), 1)
	r := &request{op: "getw", path: "/a", arm: w}
	require.ErrorIs(t, c.failed(r, p, true, context.Canceled), context.Canceled)
	require.Empty(t, s.session.watches.every())
	s.notify(41, wire.NodeDataChanged, "/a")
}

// What a server is asked to remove must take no other watch with it.
func TestWhatIsRemovedWithARecursiveWatch(t *testing.T) {
	var w watches
	all := &watch{path: "/a", kind: recursiveWatch}
	require.Equal(t, wire.WatcherAny, w.typ(all))
	w.add(&watch{path: "/b", kind: childWatch})
	require.Equal(t, wire.WatcherAny, w.typ(all))
	w.add(&watch{path: "/a", kind: childWatch})
	require.False(t, w.shared(all))
	require.Equal(t, wire.WatcherData, w.typ(all))
}

// Whatever makes the client send requests again, they keep their order, and their xids tell it.
func TestWhatIsSentAgainKeepsItsPlace(t *testing.T) {
	var expired wire.Encoder
	mark := expired.Begin()
	(&wire.Reply{Xid: 1, Err: wire.SessionExpired}).Encode(&expired, wire.OpCreate)
	expired.End(mark)
	for name, end := range map[string]net.Event{
		"the connection breaks":                {Kind: net.Closed},
		"the first is refused for its session": {Kind: net.Received, Data: expired.Buf},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, nil).as(client.Policy{NewSession: true, Retry: client.RetryLossAndExpiry})
			s.attach(7)
			s.submit(wire.OpCreate, "/first")
			s.full = true
			s.submit(wire.OpCreate, "/second")
			s.submit(wire.OpCreate, "/waits")
			s.full = false
			s.event(end.Kind, end.Data)
			s.wait(s.session.Due().Sub(s.now.Mono))
			s.attach(7)
			a, b, c := s.request(), s.request(), s.request()
			require.Equal(t, []wire.Path{"/first", "/second", "/waits"}, []wire.Path{a.Path, b.Path, c.Path})
			require.IsIncreasing(t, []int32{a.Xid, b.Xid, c.Xid})
		})
	}
}
