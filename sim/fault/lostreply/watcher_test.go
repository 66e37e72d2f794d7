package lostreply

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

func frame(encode func(*wire.Encoder)) []byte {
	var e wire.Encoder
	encode(&e)
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(e.Buf))), e.Buf...)
}

// client plays both ends of one connection.
type client struct {
	*Connection
	caller Caller
	xid    int32
}

func watch(point string, visit int) *Watcher {
	ledger := fault.NewLedger([]fault.Clause{{Kind: fault.LostReply, Who: fault.Client(1), Point: point, Visit: visit}})
	return &Watcher{Log: &history.Log{}, Now: func() clock.Instant { return 0 }, Ledger: func() fault.Ledger { return ledger }, Process: 1}
}

func dial(w *Watcher) *client {
	c := &client{}
	c.Connection = w.Connection(func(int32, wire.OpCode) Caller { return c.caller })
	return c
}

func (c *client) shakeHands(timeout int32) *client {
	c.Sent(frame((&wire.ConnectRequest{Session: 7, Password: make([]byte, 16)}).Encode))
	c.Received(frame((&wire.ConnectResponse{Session: 7, TimeoutMillis: timeout}).Encode))
	return c
}

// create sends a request, and returns its reply.
func (c *client) create(from Caller, code wire.Code) []byte {
	c.caller = from
	c.xid++
	c.Sent(frame((&wire.Request{Xid: c.xid, Op: wire.OpCreate, Path: "/a"}).Encode))
	return frame(func(e *wire.Encoder) { (&wire.Reply{Xid: c.xid, Err: code, Path: "/a"}).Encode(e, wire.OpCreate) })
}

func (c *client) gets(reply []byte) bool { return c.Received(reply) == len(reply) }

func place(line, testLine int) Caller {
	return Caller{Lines: []recorded.Line{
		{File: "Store.java", Number: 1, Function: "Store.put"},
		{File: "Orders.java", Number: line, Function: "Orders.place"},
		{File: "OrdersTest.java", Number: testLine, Function: "OrdersTest.places"},
	}}
}

var ofTest = Caller{Lines: place(1, 1).Lines[2:]}

func TestOnlyTheNamedReplyIsLostHoweverTheBytesAreSplit(t *testing.T) {
	for size := 1; size < 80; size++ {
		c := dial(watch("Orders.place:create", 2)).shakeHands(4000)
		first, second := c.create(place(1, 1), wire.OK), c.create(place(1, 1), wire.OK)
		arrived := 0
		for segment := range slices.Chunk(slices.Concat(first, second, c.create(place(1, 1), wire.OK)), size) {
			n := c.Received(segment)
			arrived += n
			if n < len(segment) {
				break
			}
		}
		require.GreaterOrEqual(t, arrived, len(first), size)
		require.Less(t, arrived, len(first)+len(second), size)
	}
}

func TestWhatIsSpared(t *testing.T) {
	w := watch(AnyWrite, 1)
	c := dial(w).shakeHands(4000)
	require.True(t, c.gets(c.create(place(1, 1), wire.NodeExists)))
	require.Contains(t, NoTarget(w.Seen()).Message, "no write to ZooKeeper was seen")
	require.True(t, c.gets(c.create(ofTest, wire.OK)))
	require.True(t, c.gets(c.create(Caller{Lines: place(1, 1).Lines, OutsideBody: true}, wire.OK)))
	require.Contains(t, NoTarget(w.Seen()).Message, "only the test itself")
	require.True(t, c.gets(c.create(Caller{}, wire.OK)))
	require.Contains(t, NoTarget(w.Seen()).Message, "could be traced")
	require.True(t, c.gets(c.create(Caller{Unread: recorded.UnreadRuntime{Name: "pypy3", Reason: "it is new"}}, wire.OK)))
	unread := NoTarget(Sum(recorded.WriteSites{}, w.Seen()))
	require.Equal(t, "lost-replies cannot work on pypy3: no reply was lost, because it is new", unread.Message)
	require.Equal(t, warnings.NoVerdict, warnings.ResultOf(unread.Kind))
	require.True(t, c.gets(slices.Concat(c.create(place(1, 1), wire.OK), c.create(ofTest, wire.OK))), "a reset would hit the test's write")
	require.Empty(t, w.Targets())
	require.False(t, c.gets(c.create(place(1, 1), wire.OK)))
}

func TestOtherProtocolsAreLeftAlone(t *testing.T) {
	for _, first := range []string{"ruok", "GET / HTTP/1.1\r\n", "\x16\x03\x01\x02\x00", "\x00\x00\x00\x01a"} {
		c := dial(watch(AnyWrite, 1))
		c.Sent([]byte(first))
		require.True(t, c.shakeHands(4000).gets(c.create(place(1, 1), wire.OK)), first)
	}
}

func TestEachSiteIsTriedBeforeAnyIsRepeated(t *testing.T) {
	w := watch("Orders.place:create", 5)
	c := dial(w).shakeHands(4000)
	for _, from := range []Caller{place(1, 1), place(1, 1), place(1, 2), place(2, 3), place(3, 3)} {
		c.gets(c.create(from, wire.OK))
	}
	var visits []int
	for _, target := range w.Targets() {
		visits = append(visits, target.Visit)
	}
	require.Equal(t, []int{1, 4, 5, 3, 2}, visits)
	require.Equal(t, []string{"Lost replies: tried 1 of 3 call sites that write; each seed tries one."}, Lines(Sum(w.Seen(), w.Seen()), false))
}

func TestWhatFollowsALostReply(t *testing.T) {
	w := watch(AnyWrite, 1)
	c := dial(w).shakeHands(4000)
	require.False(t, c.gets(c.create(place(1, 1), wire.OK)))
	c = dial(w).shakeHands(4000)
	require.True(t, c.gets(c.create(place(1, 1), wire.NodeExists)))
	require.True(t, c.gets(c.create(place(1, 2), wire.OK)), "the test's next call is no retry")
	dial(w).shakeHands(0) // the test itself has ended the session
	require.Len(t, w.Log.Facts, 2)
	require.Equal(t, wire.NodeExists.String(), w.Log.Facts[1].Guest.Write.Refusal)

	w = watch(AnyWrite, 1)
	c = dial(w).shakeHands(4000)
	c.gets(c.create(place(1, 1), wire.OK))
	dial(w).shakeHands(0)
	require.Equal(t, factkind.NotResumed, w.Log.Facts[1].Kind)
}

func TestWhichFilesAreTheTests(t *testing.T) {
	for file, want := range map[string]bool{
		"src/test/java/a/Helper.java": true, "b/src/integrationTest/kotlin/A.kt": true, "org/a/LockTest.java": true,
		"conftest.py": true, "tests/util.py": true, "/v/site-packages/a/tests/base.py": true,
		"src/main/java/com/test/TestRun.java": false, "/tests/v/site-packages/a/lock.py": false, "/tests/a/lock.py": false, "latest/a.py": false,
	} {
		require.Equal(t, want, Caller{}.isOfTest(recorded.Line{File: file}), file)
	}
}

func TestTheSourceSetOfTheRunningTestIsTheTests(t *testing.T) {
	helper, code := recorded.Line{File: "src/integration/java/a/Helper.java"}, recorded.Line{File: "src/main/java/a/Orders.java"}
	require.False(t, Caller{}.isOfTest(helper))
	c := Caller{TestFile: "src/integration/kotlin/a/Checks.kt"}
	require.True(t, c.isOfTest(helper))
	require.False(t, c.isOfTest(code))
	require.False(t, c.isOfTest(recorded.Line{File: "src/client/java/a/Orders.java"}))
	require.False(t, Caller{TestFile: "src/main/java/a/Checks.java"}.isOfTest(code))
}
