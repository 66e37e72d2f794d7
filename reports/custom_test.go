package reports

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func ofCluster(s *script, evidence ...uint64) Finding {
	processes := &outcome.Processes{Service: "store", Servers: []string{"store", "store"}, Clients: []string{"writer", "writer"}}
	return Finding{Outcome: &outcome.Outcome{History: &s.log, Processes: processes}, Record: Record{Finding: outcome.Finding{Evidence: evidence}}}
}

func sentencesOf(steps []Step) (all []string) {
	for _, s := range steps {
		all = append(all, s.Sentence())
	}
	return all
}

func (s *script) serverLogs(server int, source history.Source, line string) {
	s.op(history.Op{Client: history.ServerAsClient(server), Kind: history.Note, Name: line, Source: source, Status: history.OK})
}

func (s *script) leads(server int, term uint64) {
	f := history.Leadership(term)
	f.Server = server
	s.fact(f)
}

func TestTheTimelineOfAClusterShowsLeadersCrashesAndOperations(t *testing.T) {
	s := &script{}
	s.at(100)
	s.leads(2, 1)
	s.leads(1, 2)
	put := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "put", Args: `{"a":1}`, Status: history.OK})
	s.serverLogs(1, "", "chatter")
	s.serverLogs(1, history.FromSimulator, "zoobreak: crash point diskcall in store.save")
	loss := &history.Fault{Kind: "powerloss", Who: history.Target{Kind: "it"}}
	s.fact(history.Fact{Kind: history.Stopped, Server: 1, Client: -1, Cause: history.PowerLost})
	s.fact(history.Fact{Kind: history.FaultOn, Fault: loss, Hosts: &history.Hosts{Servers: []int{1}}})
	s.leads(2, 3)
	s.fact(history.Fact{Kind: history.FaultOff, Fault: loss})
	get := s.op(history.Op{Client: clientB, Kind: history.Operation, Name: "get", Args: `"a"`, Result: "0", Status: history.OK})

	f := ofCluster(s, put, get)
	require.Equal(t, []string{
		"server 1 becomes the leader in term 2",
		`client A calls put {"a":1}`,
		"the simulator notes about server 1: crash point diskcall in store.save",
		"fault begins: server 1 loses power and its unsynced data (powerloss)",
		"server 1 stops: " + string(history.PowerLost),
		"server 2 becomes the leader in term 3",
		"fault ends: powerloss server 1",
		`client B calls get "a" and gets 0`,
	}, sentencesOf(Story(f)))
	require.NotRegexp(t, "zxid|session|epoch|client -", strings.Join(sentencesOf(Events(f)), "\n"))
}

func TestTheTimelineLeavesOutHowTheClusterFormed(t *testing.T) {
	s := &script{}
	s.at(100)
	s.fact(history.Fact{Kind: history.Started, Server: 1})
	s.log.Disk = []history.DiskEvent{{At: s.log.Facts[0].At, Client: history.ServerAsClient(1), Op: history.DiskRead, Path: "conf", Length: 9}}
	s.serverLogs(1, "", "FATAL: the system is starting up")
	s.leads(1, 0)
	s.at(200)
	s.fact(history.Fact{Kind: history.Ready})
	put := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "put", Args: "1", Status: history.OK})
	s.serverLogs(1, "", "FATAL: the log is corrupt")
	get := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "get", Result: "0", Status: history.OK})

	all := sentencesOf(Story(ofCluster(s, put, get)))
	require.Equal(t, "server 1 becomes the leader", all[0])
	require.Contains(t, all, "server 1 logs: FATAL: the log is corrupt")
	require.NotRegexp(t, "starting up|reads conf", strings.Join(all, "\n"))
}

func TestTheTimelineOfASingleServerHasNoLeader(t *testing.T) {
	s := &script{}
	s.at(100)
	s.leads(1, 1)
	put := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "put", Args: "1", Status: history.OK})
	s.leads(1, 2)
	get := s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "get", Result: "0", Status: history.OK})
	f := ofCluster(s, put, get)
	f.Outcome.Processes.Servers = []string{"engine"}
	require.Equal(t, []string{"client A calls put 1", "client A calls get and gets 0"}, sentencesOf(Story(f)))
}

func TestTheTimelineOfAFailedProbeShowsWhatServersLoggedLast(t *testing.T) {
	s := &script{}
	s.at(100)
	for range 9 {
		s.serverLogs(2, "", "corrupt log")
		s.fact(history.Fact{Kind: history.Halted, Server: 2, Note: "its program returned"})
	}
	probe := s.op(history.Op{Kind: history.Probe, Process: -1, Status: history.Fail, Error: "refused"})
	all := sentencesOf(Story(ofCluster(s, probe)))
	require.Len(t, all, 5, "a crash loop is shown twice, not nine times")
	require.Equal(t, "server 2 logs: corrupt log", all[0])
	require.Contains(t, all[4], "fails to use the service (refused)")
}

func TestAWriteAfterTheLeaseIsMarked(t *testing.T) {
	s := &script{}
	lease := s.fact(history.Fact{Kind: history.LeaseGranted, Client: clientA, Guest: &history.Guest{TTL: time.Second}})
	s.op(acquire(clientA, 0, 0))
	s.at(900)
	s.op(effectOp(clientA, history.EffectWrite, 1, 1))
	s.at(1100)
	late := s.op(effectOp(clientA, history.EffectWrite, 2, 2))
	require.Equal(t, []string{
		"client A is granted a lease of 1s, which lasts at least until 1.000000s",
		"client A acquires /lock (no token)",
		"client A writes db = 1 (version 1)",
		"client A writes db = 2 (version 2), still believing that it holds /lock",
	}, sentencesOf(Story(ofCluster(s, lease, late))))
}

func TestTheTimelineOfABrokenPromiseShowsWhatCameBefore(t *testing.T) {
	s := &script{}
	s.at(100)
	s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "put", Args: "1", Status: history.OK})
	s.serverLogs(1, "", "recovered 0 lines")
	seen := s.op(history.Op{Client: clientA, Kind: history.Observation, Name: "durable", Text: "lost 1", Status: history.OK})
	require.Equal(t, []string{"client A calls put 1", "server 1 logs: recovered 0 lines", "client A checks durable: lost 1"},
		sentencesOf(Story(ofCluster(s, seen))))
}

func TestTheTimelineOfAWrongReplyShowsTheOperationsOfOtherClients(t *testing.T) {
	s := &script{}
	s.op(history.Op{Client: clientA, Kind: history.Operation, Name: "compact", Args: "3", Status: history.OK})
	watch := s.op(history.Op{Client: clientB, Kind: history.Operation, Name: "watch", Args: "3", Result: "4", Status: history.OK})
	require.Equal(t, []string{"client A calls compact 3", "client B calls watch 3 and gets 4"}, sentencesOf(Story(ofCluster(s, watch))))
}

func TestATriggeredFaultOfZooKeeperNamesItsVictimAtBothEnds(t *testing.T) {
	t.Parallel()
	s := &script{}
	s.at(100)
	isolation := &history.Fault{Kind: "isolate", Who: history.Target{Kind: "it"}}
	s.fact(history.Fact{Kind: history.FaultOn, Fault: isolation, Hosts: &history.Hosts{Clients: []int{clientB}}})
	s.fact(history.Fact{Kind: history.FaultOff, Fault: isolation})
	require.Equal(t, []string{
		"fault begins: traffic to and from client B is blocked (isolate)",
		"fault ends: isolate client B",
	}, sentencesOf(Events(Finding{Outcome: &outcome.Outcome{History: &s.log}})))
}

func TestAnEarlyPowerLossStaysInACrowdedTimeline(t *testing.T) {
	s := &script{}
	s.at(100)
	s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "powerloss", Who: history.Target{Kind: "servers"}}})
	for i := range 2 * maxGuestSteps {
		s.serverLogs(1, history.FromSimulator, "zoobreak: crash point diskcall in store."+strings.Repeat("x", i))
	}
	get := s.op(history.Op{Client: clientB, Kind: history.Operation, Name: "get", Args: `"a"`, Result: "0", Status: history.OK})
	require.Contains(t, sentencesOf(Story(ofCluster(s, get))), "fault begins: every server loses power and its unsynced data (powerloss)")
}
