package progress_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

const second = clock.Instant(time.Second)

// story is a history of one server that has a leader from the start. It lasts a minute.
type story struct{ history.Log }

func begin() *story {
	s := &story{}
	s.Fact(history.Fact{Kind: history.Started, Server: 1})
	s.serves(0)
	return s
}

func (s *story) serves(at clock.Instant) {
	s.Fact(history.Fact{At: at, Kind: history.Synced, Server: 1})
}

func (s *story) looks(at clock.Instant) {
	s.Fact(history.Fact{At: at, Kind: history.Role, Role: history.Looking, Server: 1})
}

// paused is a fault of the server, at which it loses its leader.
func (s *story) paused(from, to clock.Instant) {
	fault := history.Fact{At: from, Kind: history.FaultOn, Note: "pause", Fault: &history.Fault{Kind: "pause"}, Hosts: &history.Hosts{Servers: []int{1}}}
	s.Fact(fault)
	s.looks(from)
	fault.At, fault.Kind = to, history.FaultOff
	s.Fact(fault)
}

func (s *story) session(at clock.Instant, state string) {
	s.Return(s.Call(at, history.Op{Client: 1, Kind: history.Event, Source: history.FromSession, Name: "session " + state}), at, history.OK, nil)
}

func (s *story) findings() (signatures []string) {
	s.Fact(history.Fact{At: 60 * second, Kind: history.ClientDone, Client: 1})
	for _, f := range progress.Checker(progress.Usual()).Check(&s.Log).Findings {
		signatures = append(signatures, f.Signature)
	}
	return signatures
}

func TestRecovery(t *testing.T) {
	servesAt := func(at clock.Instant) []string {
		s := begin()
		s.paused(10*second, 30*second)
		s.serves(at)
		return s.findings()
	}
	require.Empty(t, servesAt(38*second))
	require.Equal(t, []string{"progress-between-faults: a server has no leader"}, servesAt(39*second))

	s := begin()
	s.session(second, "connecting")
	s.session(6*second, "connected")
	require.Equal(t, []string{"progress-between-faults: a client has no connection"}, s.findings())
}

// The connections that a halfopen fault has dropped are replaced in the next election, whenever that is.
func TestRecoveryOverDroppedConnections(t *testing.T) {
	servesAt := func(at clock.Instant, dropped history.Hosts) []string {
		s := begin()
		fault := history.Fact{At: second, Kind: history.FaultOn, Note: "halfopen", Fault: &history.Fault{Kind: "halfopen"}, Hosts: &dropped}
		s.Fact(fault)
		fault.Kind = history.FaultOff
		s.Fact(fault)
		s.paused(10*second, 30*second)
		s.serves(at)
		return s.findings()
	}
	late := []string{"progress-between-faults: a server has no leader"}
	require.Empty(t, servesAt(43*second, history.Hosts{Servers: []int{1}}))
	require.Equal(t, late, servesAt(44*second, history.Hosts{Servers: []int{1}}))
	require.Equal(t, late, servesAt(39*second, history.Hosts{Clients: []int{1}}), "no election uses a client's connection")
}

func TestAServerThatHaltsAfterAFault(t *testing.T) {
	haltsAfter := func(kind string) []string {
		s := begin()
		fault := history.Fact{At: second, Kind: history.FaultOn, Note: kind, Fault: &history.Fault{Kind: kind}, Hosts: &history.Hosts{Servers: []int{1}}}
		s.Fact(fault)
		fault.Kind = history.FaultOff
		s.Fact(fault)
		s.Fact(history.Fact{At: 2 * second, Kind: history.Halted, Server: 1})
		s.Fact(history.Fact{At: 20 * second, Kind: history.Started, Server: 1})
		s.serves(21 * second)
		return s.findings()
	}
	require.Empty(t, haltsAfter("failsync"))
	require.Equal(t, []string{"progress-between-faults: a server has no leader"}, haltsAfter("slowdisk"))
}

func TestALateHandshakeExplainsOneDisconnection(t *testing.T) {
	disconnectedAt := func(at clock.Instant, handshake history.Status) []string {
		s := begin()
		s.Return(s.Call(second, history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake}), second, handshake, nil)
		s.Fact(history.Fact{At: 20 * second, Kind: history.Applied, Server: 1, Code: wire.SessionMoved})
		s.session(at, "disconnected")
		s.session(at+1, "connected")
		return s.findings()
	}
	unexplained := []string{"stable-without-faults: a client is disconnected"}
	require.Empty(t, disconnectedAt(20*second, history.Unknown))
	require.Equal(t, unexplained, disconnectedAt(20*second, history.OK), "no other server can have the session")
	require.Equal(t, unexplained, disconnectedAt(21*second, history.Unknown), "no write was refused just before")
}

func TestStability(t *testing.T) {
	looksAt := func(at clock.Instant) []string {
		s := begin()
		s.paused(10*second, 11*second)
		s.serves(11 * second)
		s.looks(at)
		s.serves(at + 1)
		return s.findings()
	}
	require.Empty(t, looksAt(15*second), "it may notice a fault late")
	require.Equal(t, []string{"stable-without-faults: a server stops serving"}, looksAt(17*second))

	s := begin()
	s.session(20*second, "disconnected")
	s.session(20*second+1, "connected")
	require.Equal(t, []string{"stable-without-faults: a client is disconnected"}, s.findings())
}

func TestPromptReplies(t *testing.T) {
	slow := func(meanwhile func(*story)) []string {
		s := begin()
		read := s.Call(10*second, history.Op{Client: 1, Kind: history.Wire, Name: "getData"})
		meanwhile(s)
		s.Return(read, 11*second, history.OK, nil)
		return s.findings()
	}
	require.Equal(t, []string{"prompt-reply: a slow wire operation"}, slow(func(*story) {}))
	require.Empty(t, slow(func(s *story) {
		s.paused(10*second, 11*second)
		s.serves(11 * second)
	}))

	s := begin()
	s.Return(s.Call(10*second, history.Op{Client: 1, Kind: history.Wire, Name: "setData"}), 12*second, history.Unknown, nil)
	require.Equal(t, []string{"prompt-reply: a slow wire operation"}, s.findings(), "it was never answered")
}

// A connection is dropped silently at 1 s, and noticing that takes 5 s of working timers.
func TestLateTimersDelayNoticingADroppedConnection(t *testing.T) {
	failsAt := func(at clock.Instant, kind string, hit history.Hosts) []string {
		s := begin()
		during := func(from, to clock.Instant, kind string, hit history.Hosts) {
			fault := history.Fact{At: from, Kind: history.FaultOn, Note: kind, Fault: &history.Fault{Kind: kind}, Hosts: &hit}
			s.Fact(fault)
			fault.At, fault.Kind = to, history.FaultOff
			s.Fact(fault)
		}
		write := s.Call(second, history.Op{Client: 1, Kind: history.Wire, Name: "setData"})
		during(second, second, "halfopen", history.Hosts{Servers: []int{1}})
		during(2*second, 10*second, kind, hit)
		s.Return(write, at, history.Unknown, nil)
		return s.findings()
	}
	slow := []string{"prompt-reply: a slow wire operation"}
	for _, hit := range []history.Hosts{{Clients: []int{1}}, {Servers: []int{1}}} {
		for _, kind := range []string{"pause", "clockfreeze", "clockrate"} {
			require.Empty(t, failsAt(15*second, kind, hit), "%s of %v", kind, hit)
			require.Equal(t, slow, failsAt(16*second, kind, hit), "%s of %v", kind, hit)
		}
		require.Equal(t, slow, failsAt(15*second, "slowdisk", hit), "a slow disk delays no timer")
	}
	require.Equal(t, slow, failsAt(15*second, "pause", history.Hosts{Clients: []int{2}}), "another client's timers do not matter")
}
