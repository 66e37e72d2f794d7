package checkers

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// A connection ends between the events of a setWatches and its answer: those are not judged. What
// it did not arm again is, and so is everything once the answer has come.
func TestEventsOfASetWatchesThatWasNotAnswered(t *testing.T) {
	event := func(p wire.Path) notice { return notice{Notification: wire.Notification{Path: p}} }
	rearm := &ask{Request: wire.Request{Op: wire.OpSetWatches, DataWatches: []string{"/a"}, ExistWatches: []string{"/b"}, ChildWatches: []string{"/c"}}}
	d := &dialogue{asked: []*ask{rearm}, rest: []notice{event("/a"), event("/x"), event("/b"), event("/c")}}
	require.Equal(t, []notice{event("/x")}, d.restOfTransactions())
	rearm.Op = wire.OpSetWatches2
	require.Equal(t, []notice{event("/x")}, d.restOfTransactions())
	d.replies = []reply{{ask: rearm}}
	require.Equal(t, d.rest, d.restOfTransactions())
	d = &dialogue{asked: []*ask{{Request: wire.Request{Op: wire.OpPing}}}, rest: []notice{event("/a")}}
	require.Equal(t, d.rest, d.restOfTransactions())
}

// Evidence may begin in the middle of a connection.
func TestAGreetingWithoutWhatWasSaidBefore(t *testing.T) {
	var e wire.Encoder
	(&wire.ConnectResponse{Session: 1, TimeoutMillis: 4000}).Encode(&e)
	l := &history.Log{}
	l.Frame(0, history.Frame{Client: 1, Conn: 1, Server: 2, Way: history.Got, Bytes: e.Buf})
	c := Replies(model.Config{}, func(int) string { return "" }).Check(l)
	require.Equal(t, outcome.Unknown, c.Verdict)
	require.Equal(t, "client A got a connect response from server 2 at 0.000000s, but the history has no connect request", c.Reason)
}

// A session that only its server knew ends without a transaction, and its client is told so.
func TestTheEndOfASessionThatOnlyItsServerKnew(t *testing.T) {
	for code, want := range map[wire.Code]outcome.Verdict{wire.OK: outcome.Pass, wire.NoNode: outcome.Fail} {
		l := &history.Log{}
		say := func(way history.Direction, write func(*wire.Encoder)) {
			var e wire.Encoder
			write(&e)
			l.Frame(0, history.Frame{Client: 1, Conn: 1, Server: 1, Way: way, Bytes: e.Buf})
		}
		say(history.Sent, (&wire.ConnectRequest{TimeoutMillis: 4000}).Encode)
		say(history.Got, (&wire.ConnectResponse{Session: 1, TimeoutMillis: 4000}).Encode)
		say(history.Sent, (&wire.Request{Xid: 1, Op: wire.OpCloseSession}).Encode)
		say(history.Got, func(e *wire.Encoder) { e.Int32(1); e.Int64(0); e.Int32(int32(code)) })
		c := Replies(model.Config{}, func(int) string { return "" }).Check(l)
		require.Equal(t, want, c.Verdict, "%s %v", c.Reason, c.Findings)
	}
}
