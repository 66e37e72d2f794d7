package recovery

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// sessions follows which are open, and whose outlive the loss of a leader.
type sessions struct {
	open   map[wire.SessionID]bool // false: it has ended
	asked  map[wire.SessionID]bool // were open when the last leader was lost, and have not run out since
	until  clock.Instant           // from when on what runs out has another reason
	over   bool                    // nobody asks any more
	used   map[wire.SessionID]*history.Op
	deaths history.Deaths
}

func newSessions(log *history.Log) *sessions {
	s := &sessions{open: map[wire.SessionID]bool{}, used: map[wire.SessionID]*history.Op{}, deaths: log.Deaths()}
	for i := range log.Ops {
		if op := &log.Ops[i]; s.used[op.Session] == nil {
			s.used[op.Session] = op
		}
	}
	return s
}

// see takes in transactions, which every server tells of.
func (s *sessions) see(f *history.Fact) {
	switch f.Kind {
	case history.SessionOpened:
		if _, known := s.open[f.Session]; !known {
			s.open[f.Session] = true
		}
	case history.SessionClosed:
		s.open[f.Session] = false
	}
}

// stop is when clients may end for any reason.
func (s *sessions) stop() { s.asked, s.over = nil, true }

// lookOn begins to watch over those that are open, and returns how many they are.
func (s *sessions) lookOn() int {
	s.asked, s.until = map[wire.SessionID]bool{}, clock.Never
	if s.over {
		return 0
	}
	for id, open := range s.open { //tidy:order-free a set becomes a set
		if open {
			s.asked[id] = true
		}
	}
	return len(s.asked)
}

// ranOut reports whether a session that the leader ends now was open when the last one was lost, and could not find
// the next one in time.
func (s *sessions) ranOut(f *history.Fact) bool {
	if !s.asked[f.Session] || f.At > s.until {
		return false
	}
	delete(s.asked, f.Session)
	return true
}

// clientOf returns whose session it is, and whether that client has died since it used it first.
func (s *sessions) clientOf(f *history.Fact) (client int, dead bool) {
	op := s.used[f.Session]
	if op == nil {
		return 0, false
	}
	return op.Client, s.deaths.Between(op.Client, op.Call, f.Seq)
}
