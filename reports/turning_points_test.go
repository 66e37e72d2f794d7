package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// inNewSession connects the client anew. The session that it had is current again afterwards, so that it can expire.
func (s *programScript) inNewSession(run func()) {
	s.expiries++
	s.at(5000)
	s.op(history.Op{Client: clientA, Kind: history.Wire, Name: history.Handshake, Status: history.OK, Session: sessionA + s.expiries})
	run()
	s.expiries--
}

func TestALostNodeLeadsToTheRequestThatFoundItAndNotToRoutineWork(t *testing.T) {
	screenOf := func(checks bool) (string, int) {
		s := connectedProgram()
		update := s.stack("update", 21)
		s.send(s.stack("join", 11), recorded.Part{Name: "create", Path: "/members/a", Ephemeral: true})(history.OK)
		s.do(update, "setData", "/members/a")
		var last uint64
		s.inNewSession(func() {
			s.do(update, "setData", "/members/a")
			if checks {
				s.do(s.stack("reconnected", 31), "getData", "/members/a")
			}
			last = s.do(update, "setData", "/members/a")
		})
		s.at(7000)
		s.expire("/members/a")
		return s.brief(t, []uint64{last, s.givesUp()})
	}
	text, line := screenOf(true)
	assert.Equal(t, 31, line)
	assert.Regexp(t, `(?s)In a new session, its getData /members/a .*<- a new session.*getData /members/a.*<- the node is its old session's`, text)

	text, line = screenOf(false)
	assert.Equal(t, 11, line, text)
	assert.Contains(t, text, "<- a new session")
	assert.NotContains(t, text, "old session's")
}

func TestATimelineShowsTheTakeoverAlthoughItsEvidenceEndsSooner(t *testing.T) {
	screenOf := func(stepsDown bool) string {
		s := connectedProgram()
		s.fact(history.Fact{Kind: history.Dialed, Client: clientA, Guest: &history.Guest{}})
		s.send(s.stack("join", 11), recorded.Part{Name: "create", Path: "/leader", Ephemeral: true})(history.OK)
		leads := s.fact(history.Fact{Kind: history.DeclaredLeader, Client: clientA, Path: "/leader"})
		s.at(4000)
		s.expire("/leader")
		deleted := s.log.Facts[len(s.log.Facts)-1].Seq
		if stepsDown {
			s.fact(history.Fact{Kind: history.DeclaredNotLeader, Client: clientA, Path: "/leader"})
		}
		s.fact(history.Fact{Kind: history.DeclaredLeader, Client: clientB, Path: "/leader"})
		s.expiries--
		s.inNewSession(func() { s.do(s.stack("reconnected", 31), "getData", "/leader") })
		s.log.Annotations = &s.notes
		found := outcome.Finding{Checker: "declarations", Rule: "leader-notified", Class: outcome.Bug, Evidence: []uint64{leads, deleted}}
		var text strings.Builder
		require.NoError(t, Brief(&text, Finding{Outcome: &outcome.Outcome{Verdict: outcome.Fail, History: &s.log}, Record: Record{Finding: found}}))
		return text.String()
	}
	assert.Regexp(t, `(?s)client B declares that it leads /leader.*client A is connected .*<- a new session.*getData /leader`, screenOf(false))
	assert.NotRegexp(t, `client B declares|a new session`, screenOf(true))
}
