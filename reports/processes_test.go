package reports

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *script) prints(client int, lines ...string) {
	for _, line := range lines {
		s.op(history.Op{Client: client, Kind: history.Note, Name: line, Status: history.OK})
	}
}

// ofProcesses returns the finding that a real process fails now.
func (s *script) ofProcesses() Finding {
	failure := &history.ProcessFailure{Kind: history.DeclaredFailure, Message: "stale"}
	f := ofCluster(s, s.fact(history.Fact{Kind: history.ProcessFailed, Client: clientA, Guest: &history.Guest{Failure: failure}}))
	f.Outcome.Tier = "process"
	return f
}

func TestATimelineLeavesOutBanners(t *testing.T) {
	const banner = "WARNING: version 7 runs without huge pages"
	s, server := &script{}, history.ServerAsClient(1)
	s.prints(server, banner)
	s.at(500)
	s.prints(clientA, "WARNING: no logger was found")
	early := *s
	assert.Contains(t, sentencesOf(Story(early.ofProcesses())), "client A logs: WARNING: no logger was found", "a failure at the start")

	s.at(4000)
	s.fact(history.Fact{Kind: history.Started, Server: 1})
	s.prints(server, banner, "ERROR: the log is truncated")
	s.at(6000)
	text, _ := textAndMarkdown(t, s.ofProcesses())
	assert.Contains(t, text, "the log is truncated")
	assert.NotContains(t, text, "WARNING")
}

func TestATimelineHasTheFailedCallAndMarksTheCause(t *testing.T) {
	s := &script{}
	s.at(2000)
	failed := s.op(history.Op{Client: clientA, Kind: history.Wire, Name: "exists", Path: "/gone", Status: history.Fail, Code: wire.NoNode})
	for _, path := range []wire.Path{"/a", "/b", "/c", "/d", "/e"} {
		s.op(history.Op{Client: clientA, Kind: history.Wire, Name: "getData", Path: path, Status: history.OK})
	}
	f := s.ofProcesses()
	require.Contains(t, Story(f)[0].Text, "exists /gone")
	assert.Empty(t, Story(f)[0].Remark)
	f.Finding.Cause = failed
	text, _ := textAndMarkdown(t, f)
	assert.Regexp(t, `exists /gone.*<- the cause`, text)
}

func TestARoutineRestartIsNotMarkedAsUnusual(t *testing.T) {
	s := &script{}
	s.at(4000)
	s.fact(history.Fact{Kind: history.Started, Server: 1})
	s.prints(history.ServerAsClient(1), "keys loaded: 7, keys expired: 0.", "the log is truncated")
	s.at(6000)
	f := s.ofProcesses()
	f.OnlyWithFaults = OnlyWithFaults(&s.log, &history.Log{})
	text, _ := textAndMarkdown(t, f)
	assert.Regexp(t, `expired: 0\.\n.*truncated +<- only with faults`, text)
}

func TestIdleClientsAreNotListed(t *testing.T) {
	f := (&script{}).ofProcesses()
	f.Outcome.Processes.Servers, f.Outcome.Processes.Clients = nil, []string{"app", "app", "app", "app", "cron"}
	f.Outcome.Plan = []byte(`{"idle": [2, 5]}`)
	assert.Equal(t, []string{"client A (app)", "client C to client D (app)"}, f.Roles())
}

func TestAClientKeepsItsNameInTheDiagram(t *testing.T) {
	restart := processStep(clientA, 0, "start")
	restart.Who = "client A and client B"
	assert.Contains(t, sequence([]Step{restart}, nil), "participant C1 as client A\n")
}
