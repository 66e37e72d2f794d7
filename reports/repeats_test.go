package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// turns has client B increment the counter under the lock, once in each second.
func (s *script) turns(first, last int64) {
	for n := first; n <= last; n++ {
		s.at(int(n) * 1000)
		s.op(acquire(clientB, sessionB, n))
		s.op(effectOp(clientB, history.EffectRead, n-1, n-1))
		s.op(effectOp(clientB, history.EffectWrite, n, n))
		s.op(history.Op{Client: clientB, Kind: history.Release, Name: "/lock", Status: history.OK})
	}
}

// between returns the sentences of a timeline between two events that are evidence.
func between(happens func(*script)) (all []string) {
	s := &script{}
	first := s.op(effectOp(clientB, history.EffectWrite, 0, 1))
	happens(s)
	last := s.op(effectOp(clientA, history.EffectWrite, 1, 99))
	for _, step := range Story(about(&s.log, first, last)) {
		if !step.Contradiction {
			all = append(all, step.Sentence())
		}
	}
	return all
}

func TestALoopIsOneStep(t *testing.T) {
	const want = "client B writes db 40 times until 40.000000s, from 1 to 40 (and also acquires /lock, reads db, releases /lock)"
	require.Equal(t, []string{want}, between(func(s *script) { s.turns(1, 40) }))
	require.Len(t, between(func(s *script) { s.turns(1, 2) }), 8, "two turns are shown as they are")
}

func TestNoFoldReachesAcrossAFault(t *testing.T) {
	got := between(func(s *script) {
		s.turns(1, 3)
		s.fact(history.Fact{Kind: history.FaultOn, Note: "isolate client 1"})
		s.turns(4, 8)
	})
	require.Len(t, got, 3)
	require.Contains(t, got[0], "3 times until 3.000000s")
	require.Contains(t, got[1], "fault begins")
	require.Contains(t, got[2], "5 times until 8.000000s")
}

func TestFailuresAreNotFoldedWithSuccesses(t *testing.T) {
	got := between(func(s *script) {
		s.turns(1, 3)
		for range 4 {
			s.op(history.Op{Client: clientB, Kind: history.EffectWrite, Name: "db", Status: history.Fail})
		}
	})
	require.Len(t, got, 2)
	require.Contains(t, got[1], "rejected, 4 times")
}

func TestTheReportOfAPassClaimsNoViolation(t *testing.T) {
	s := &script{}
	s.turns(1, 5)
	s.fact(history.Fact{Kind: history.DeclaredLeader, Client: clientA, Path: "/e", Guest: &history.Guest{}})
	f := Finding{Outcome: &outcome.Outcome{Scenario: "lock", Verdict: outcome.Pass, History: &s.log}}
	var b strings.Builder
	require.NoError(t, Text(&b, f))
	require.NoError(t, Markdown(&b, f))
	require.Contains(t, b.String(), "No violation found [pass]")
	require.Contains(t, b.String(), "5 times")
	require.Contains(t, b.String(), "client A declares that it leads /e")
	require.NotRegexp(t, "found by the checker|failing run", b.String())
}
