package travel_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
	"github.com/zoobreak/zoobreak/wire"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files instead of comparing with them")

// transcript tells a history event by event, each with what changes.
func transcript(moments []travel.Moment) string {
	var b strings.Builder
	for _, m := range moments {
		mark := ""
		if m.Contradiction {
			mark = "  <- contradiction"
		}
		fmt.Fprintf(&b, "%s %s: %s%s\n", m.At, m.Host, m.Sentence(), mark)
		for _, c := range m.Changes {
			fmt.Fprintf(&b, "    %s, %s: %s\n", c.Of, c.What, c.Now)
		}
	}
	return b.String()
}

// A holder that stands still while its session ends, as a hunt has found it: who had what, and when.
func TestTranscript(t *testing.T) {
	f, err := hunt.Open(filepath.Join("..", "page", "testdata", "lost-update"))
	require.NoError(t, err)
	got, file := transcript(travel.Moments(f)), filepath.Join("testdata", "lost-update.txt")
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "run the test with -rewrite to make the golden file")
	require.Equal(t, string(want), got)
}

// story writes the history of a few servers by hand.
type story struct{ log history.Log }

func (s *story) fact(f history.Fact) {
	f.At = clock.Instant(len(s.log.Facts)) * 1_000_000
	s.log.Fact(f)
}

// write is a request of client 1 that became a transaction.
func (s *story) write(name string, path wire.Path, zxid wire.Zxid, xid int32) {
	op := history.Op{Client: 1, Kind: history.Wire, Name: name, Path: path, Session: 7, Xid: xid, Zxid: zxid}
	s.log.Return(s.log.Call(0, op), 0, history.OK, nil)
}

func (s *story) applied(server int, op string, zxid wire.Zxid, xid int32, hash uint64) {
	s.fact(history.Fact{Server: server, Kind: history.Applied, Note: op, Zxid: zxid, Session: 7, Xid: xid, Hash: hash})
}

// end returns what there is when all has happened.
func (s *story) end() travel.State {
	moments := travel.Moments(reports.Finding{Outcome: &outcome.Outcome{History: &s.log}})
	return travel.Behind(moments, len(moments))
}

// A server that comes back with an old tree shows what is lost.
func TestATreeThatIsLoadedIsTheOneWithItsDigest(t *testing.T) {
	s := &story{}
	s.applied(1, "createSession", 1, 0, 0xa)
	s.write("create", "/x", 2, 1)
	s.applied(1, "create", 2, 1, 0xb)
	s.write("setData", "/x", 3, 2)
	s.applied(1, "setData", 3, 2, 0xc)
	require.Equal(t, map[string]string{"/x": "version 1"}, s.end()["tree of server 1"])
	s.fact(history.Fact{Server: 1, Kind: history.Stopped, Note: "power"})
	require.Empty(t, s.end()["tree of server 1"])
	require.Equal(t, map[string]string{"role": "down"}, s.end()["server 1"])
	s.fact(history.Fact{Server: 1, Kind: history.Restored, Zxid: 2, Hash: 0xb})
	require.Equal(t, map[string]string{"/x": "version 0"}, s.end()["tree of server 1"])
	require.Equal(t, "client A", s.end()["server 1"]["sessions"], "a session is part of the tree")
	s.fact(history.Fact{Server: 2, Kind: history.Restored, Zxid: 3, Hash: 0xc})
	require.Equal(t, map[string]string{"/x": "version 1"}, s.end()["tree of server 2"], "whoever had it first")
}

// Two servers that went apart have each the tree of its own history.
func TestServersMayGoApart(t *testing.T) {
	s := &story{}
	s.write("create", "/x", 2, 1)
	s.applied(1, "create", 2, 1, 0xb)
	s.fact(history.Fact{Server: 2, Kind: history.NodeCreated, Zxid: 2, Session: 9, Note: "/y"})
	s.fact(history.Fact{Server: 2, Kind: history.Applied, Note: "create", Zxid: 2, Session: 9, Xid: 5, Hash: 0xd})
	end := s.end()
	require.Equal(t, map[string]string{"/x": "version 0"}, end["tree of server 1"])
	require.Equal(t, map[string]string{"/y": "version 0, ephemeral of 0x9"}, end["tree of server 2"])
}

// What is said of a multi is what a client library has noted of its parts.
func TestAMultiChangesWhatItsPartsSay(t *testing.T) {
	s := &story{}
	s.write("create", "/gone", 1, 1)
	s.applied(1, "create", 1, 1, 0xa)
	call := history.Op{Client: 1, Kind: history.Call, Name: "multi", Session: 7, Xid: 2, Zxid: 2, Detail: &history.Detail{Parts: []history.Part{
		{Name: "create", Path: "/new", Text: "a"}, {Name: "set", Path: "/new", Text: "b"}, {Name: "delete", Path: "/gone"},
	}}}
	s.log.Return(s.log.Call(0, call), 0, history.OK, nil)
	s.applied(1, "multi", 2, 2, 0xb)
	require.Equal(t, map[string]string{"/new": `"b", version 1`}, s.end()["tree of server 1"])
}

func TestWithoutAHistoryThereIsNoTravel(t *testing.T) {
	require.Empty(t, travel.Moments(reports.Finding{Outcome: &outcome.Outcome{}}))
}

// What a client holds is what it was given: a request that failed gives nothing, whatever else is known
// of it, and who is dead knows nothing.
func TestWhatClientsHold(t *testing.T) {
	s := &story{}
	do := func(op history.Op, how history.Status) { s.log.Return(s.log.Call(0, op), 0, how, nil) }
	do(history.Op{Client: 1, Kind: history.Wire, Name: "connect", Session: 7}, history.OK)
	do(history.Op{Client: 1, Kind: history.Acquire, Name: "/late", Version: 5}, history.Fail)
	do(history.Op{Client: 1, Kind: history.Acquire, Name: "/a", Token: 9}, history.OK)
	do(history.Op{Client: 1, Kind: history.Acquire, Name: "/b"}, history.OK)
	require.Equal(t, map[string]string{"session": "0x7", "holds": "/a (token 0x9), /b"}, s.end()["client A"])
	do(history.Op{Client: 1, Kind: history.Release, Name: "/a"}, history.Unknown)
	do(history.Op{Client: 1, Kind: history.Lost, Name: "/b"}, history.OK)
	require.Equal(t, map[string]string{"session": "0x7"}, s.end()["client A"])
	s.fact(history.Fact{Server: 1, Kind: history.SessionExpired, Session: 7})
	require.Equal(t, "0x7: "+travel.Overdue, s.end()["client A"]["session"])
	s.fact(history.Fact{Client: 1, Kind: history.ClientStopped})
	s.fact(history.Fact{Server: 1, Kind: history.SessionClosing, Session: 7})
	require.Equal(t, map[string]string{"program": "down"}, s.end()["client A"])
}

// A program that has ended believes nothing, although its session outlives it.
func TestAClientThatHasExitedIsNotUnaware(t *testing.T) {
	s := &story{}
	s.log.Return(s.log.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: "connect", Session: 7}), 0, history.OK, nil)
	s.log.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: "exists", Session: 7})
	s.fact(history.Fact{Client: 1, Kind: history.Returned})
	require.Equal(t, map[string]string{"program": "exited", "abandoned session 0x7": "still open on the servers"}, s.end()["client A"])
	s.fact(history.Fact{Server: 1, Kind: history.SessionExpired, Session: 7})
	require.Equal(t, map[string]string{"program": "exited"}, s.end()["client A"])
}

func TestEqualFaultsEndOneByOne(t *testing.T) {
	s := &story{}
	for _, kind := range []history.FactKind{history.FaultOn, history.FaultOn, history.FaultOff} {
		s.fact(history.Fact{Kind: kind, Note: "isolate server 1"})
	}
	require.Len(t, s.end()[travel.Faults], 1)
	s.fact(history.Fact{Kind: history.Healed})
	require.Empty(t, s.end()[travel.Faults])
}

// A write whose answer was lost has taken effect nevertheless.
func TestWhatResourcesHave(t *testing.T) {
	s := &story{}
	s.log.Call(0, history.Op{Client: 2, Kind: history.Acquire, Name: "/a"})
	s.log.Return(s.log.Call(0, history.Op{Client: 1, Kind: history.EffectWrite, Name: "db", Value: 4, Version: 1, Token: 3}), 0, history.Unknown, nil)
	s.log.Return(s.log.Call(0, history.Op{Client: 2, Kind: history.EffectWrite, Name: "db", Value: 5, Version: 2, Token: 2}), 0, history.Fail, nil)
	require.Equal(t, map[string]string{"value": "4 (version 1)", "written by": "client A", "greatest token": "0x3"}, s.end()["resource db"])
	require.Equal(t, map[string]string{"waits for acquire /a": "since 0.000000s"}, s.end()["client B"])
}

func TestFind(t *testing.T) {
	moments := []travel.Moment{{Step: reports.Step{Pos: 3}}, {Step: reports.Step{Pos: 7}}}
	for pos, want := range map[uint64]int{1: 0, 3: 0, 4: 0, 7: 1, 9: 1} {
		require.Equal(t, want, travel.Find(moments, pos), pos)
	}
	require.Zero(t, travel.Find(nil, 3))
}
