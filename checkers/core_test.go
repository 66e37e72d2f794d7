package checkers

import (
	"testing"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// leftAlone tells of three servers of which the leader stays cut off, and the others find a new one.
func leftAlone(s *story) {
	for id := 1; id <= 3; id++ {
		s.boots(id)
	}
	s.role(3, "leading")
	s.fact(history.FaultOn, 0, history.Fact{Note: "isolate server 3"})
	s.fact(history.CoreHealed, 0, history.Fact{Note: "1 2"})
	s.role(1, "leading")
	s.role(2, "following")
}

func TestCoreLiveness(t *testing.T) {
	readAloud(t, CoreLiveness(probe), brokenToTheEnd, []chapter{
		{name: "a quorum goes on without the third", log: func(s *story) {
			leftAlone(s)
			s.applies(1, 1)
			s.writesWire(probe, 1)
			s.applies(2, 1)
		}, verdict: outcome.Pass, examined: 3, threat: 1},

		{name: "where all are healed it has nothing to say", log: func(s *story) {
			recovered(s)
			s.writesWire(probe, 1)
		}, verdict: outcome.Vacuous},

		{name: "they wait for the third", log: func(s *story) {
			leftAlone(s)
			s.role(1, "looking")
			s.role(2, "looking")
		}, verdict: outcome.Fail, examined: 2, threat: 1, found: []string{"progress-of-quorum: no-leader"},
			says: "no fault affected servers 1 2 after 0.900000s, but none of them has a leader at the end: server 1 is looking at zxid 0x0, server 2 is looking at zxid 0x0, server 3 is leading at zxid 0x0"},

		{name: "they have a leader, and commit nothing", log: func(s *story) {
			leftAlone(s)
			s.did(history.Op{Kind: history.Wire, Name: "create", Client: probe}, history.Unknown)
			s.writesWire(1, 1)
		}, verdict: outcome.Fail, examined: 3, threat: 1, found: []string{"progress-of-quorum: no-write-committed"},
			says: "none of the 1 writes that the probe called since then succeeded"},

		{name: "one of them never gets the write", log: func(s *story) {
			leftAlone(s)
			s.applies(1, 1)
			s.writesWire(probe, 1)
		}, verdict: outcome.Fail, examined: 3, threat: 1, found: []string{"progress-of-quorum: server-left-out"},
			says: "server 2 is neither leading nor following at the end, or lacks the write with zxid 0x1"},

		{name: "one of them looks for a leader that the others have", log: func(s *story) {
			leftAlone(s)
			s.applies(1, 1)
			s.writesWire(probe, 1)
			s.applies(2, 1)
			s.role(2, "looking")
		}, verdict: outcome.Fail, examined: 3, threat: 1, found: []string{"progress-of-quorum: server-left-out"}},
	})
}
