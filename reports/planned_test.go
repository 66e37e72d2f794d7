package reports

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *script) sends(name string, path wire.Path) {
	s.op(history.Op{Client: clientA, Kind: history.Wire, Name: name, Path: path, Status: history.OK})
}

func TestAFailedAssertionOfAServerFollowsThePlannedOperations(t *testing.T) {
	s := &script{}
	s.sends(history.Handshake, "")
	s.sends("create", "/a")
	s.sends(history.Handshake, "")
	s.log.End = &history.End{Abort: &history.Abort{Kind: history.AssertionFailed}}
	require.Equal(t, []string{"client A sends create /a: ok (zxid 0x0)", "client A is connected in session 0x0", "a server fails an assertion"},
		sentences(Story(about(&s.log))))
}

func TestAModelsTimelineHasItsWordsAndTheRequests(t *testing.T) {
	s := &script{}
	s.sends("setData", "/a")
	call := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "input", Args: "1", Result: "1", Status: history.OK})
	f := about(&s.log, call)
	f.Finding.Rule, f.Finding.Calls = "model-linearizable", map[uint64]string{call: "add(1) -> 1"}
	want := []string{"client A sends setData /a: ok (zxid 0x0)", "client A calls add(1) -> 1 (called at 0.000000s)"}
	require.Equal(t, want, sentences(Story(f)))
}

func TestTheTimelineOfARaceEndsWithIt(t *testing.T) {
	s := &script{}
	s.at(10)
	s.sends("getData", "/before")
	noticed := s.now
	s.at(20)
	s.sends("getData", "/after")
	f := about(&s.log)
	f.Finding.NoticedAt = &noticed
	want := []string{"client A sends getData /before: ok (zxid 0x0)", "the race detector reports the second of the two accesses"}
	require.Equal(t, want, sentences(Story(f)))
}

func TestAPacketWithoutAnOperationIsShown(t *testing.T) {
	s := &script{}
	s.sends("setData", "/a")
	s.log.Frame(s.now, history.Frame{Client: clientA, Server: 3, Way: history.Got, Bytes: []byte{0xff, 0xff, 0xff, 0xf8}})
	s.sends("exists", "/later")
	require.Equal(t, []string{"client A sends setData /a: ok (zxid 0x0)", "client A gets the reply to its setWatches from server 3"},
		sentences(Story(about(&s.log, s.log.Frames[0].Seq))))
}

func TestOfManyPlannedOperationsTheWritesStay(t *testing.T) {
	s := &script{}
	s.sends("delete", "/cause")
	for i := range 3 * maxPlanned {
		s.sends("exists", wire.Path(fmt.Sprint("/", i)))
	}
	diverges := s.fact(history.Fact{Server: 1, Kind: history.Applied})
	steps := sentences(Story(about(&s.log, diverges)))
	require.Len(t, steps, maxPlanned+1)
	require.Equal(t, "client A sends delete /cause: ok (zxid 0x0)", steps[0])
}

func TestAGuestsTimelineKeepsWhatAFaultInterrupted(t *testing.T) {
	s := &script{}
	s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "reset", Who: history.Target{Kind: "client", Index: clientA}}})
	s.op(history.Op{Client: clientA, Kind: history.Wire, Name: "getChildren", Path: "/cause", Status: history.Unknown})
	s.op(history.Op{Client: clientA, Kind: history.Note, Name: "giving up", Status: history.OK})
	for i := range 20 {
		s.sends("exists", wire.Path(fmt.Sprint("/", i)))
		s.op(history.Op{Client: clientA, Kind: history.Note, Name: fmt.Sprint("line ", i), Status: history.OK})
	}
	failed := s.fact(history.Fact{Kind: history.TestFailed, Client: clientA, Guest: &history.Guest{}})
	require.Subset(t, sentences(Story(about(&s.log, failed))),
		[]string{"client A sends getChildren /cause; outcome unknown", "client A logs: giving up", "client A logs: line 19"})
}
