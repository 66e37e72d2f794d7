package travel

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/wire"
)

// The values of history.Op.Name for the request that closes a session, and for the event that reports its expiry.
const (
	closeSession   = "closeSession"
	sessionExpired = "session expired"
)

// sessions tracks the owner of each session, and the sessions that are open on each server.
type sessions struct {
	log    *history.Log
	owner  map[wire.SessionID]int
	open   map[int][]wire.SessionID // by server
	ended  map[wire.SessionID]bool
	latest map[actor.Actor]wire.SessionID // the session that each client believes to be open
}

func newSessions(log *history.Log) *sessions {
	return &sessions{log: log, owner: reports.Owners(log.Ops), open: map[int][]wire.SessionID{}, ended: map[wire.SessionID]bool{}, latest: map[actor.Actor]wire.SessionID{}}
}

func (s *sessions) name(id wire.SessionID) string {
	if c, known := s.owner[id]; known {
		return s.log.HostName(c)
	}
	return id.String()
}

func (s *sessions) stop(server int) { delete(s.open, server) }

// session records a server's event about a session, which its client may not know of yet.
func (t *traveller) session(f *history.Fact) {
	s := t.sessions
	if c, known := s.owner[f.Session]; known && (f.Kind == history.SessionClosing || f.Kind == history.SessionExpired) {
		s.ended[f.Session] = true
		t.set(actor.Process(c), abandoned(f.Session), "")
		t.believes(actor.Process(c))
	}
	switch f.Kind {
	case history.SessionOpened:
		s.open[f.Server] = append(slices.Clone(s.open[f.Server]), f.Session)
	case history.SessionClosed:
		s.open[f.Server] = slices.DeleteFunc(slices.Clone(s.open[f.Server]), func(id wire.SessionID) bool { return id == f.Session })
	}
	t.listSessions(f.Server)
}

func (t *traveller) listSessions(server int) {
	var all []string
	for _, id := range t.sessions.open[server] {
		all = append(all, t.sessions.name(id))
	}
	sorting.Values(all)
	t.set(actor.ServerNumber(server), openSessions, strings.Join(all, ", "))
}

// heard records what a client learns from a reply or an event: its session and the last zxid.
func (t *traveller) heard(who actor.Actor, op *history.Op) {
	if op.Zxid > 0 && op.Status != history.Unknown {
		t.set(who, seen, op.Zxid.String())
	}
	switch {
	case op.Kind == history.Event && op.Name == sessionExpired || op.Code == wire.SessionExpired || op.Name == history.Handshake && op.Status == history.Fail:
		delete(t.sessions.latest, who)
		t.set(who, Session, "expired, and the client knows")
	case op.Kind == history.Wire && op.Name != closeSession && op.Status == history.OK && op.Session != 0:
		t.sessions.latest[who] = op.Session
		t.set(who, abandoned(op.Session), "")
		t.believes(who)
	}
}

// abandoned names a session whose program has ended without closing it.
func abandoned(id wire.SessionID) string { return "abandoned session " + id.String() }

// abandonSession ends what a process believes of its session. The session stays open until the servers end it.
func (t *traveller) abandonSession(who actor.Actor) {
	id := t.sessions.latest[who]
	delete(t.sessions.latest, who)
	t.set(who, Session, "")
	if id != 0 && !t.sessions.ended[id] {
		t.setState(who, abandoned(id), "still open on the servers", actor.InSession)
	}
}

// believes records the session that a client believes to be open.
func (t *traveller) believes(who actor.Actor) {
	id := t.sessions.latest[who]
	switch {
	case id == 0:
	case t.sessions.ended[id]:
		t.setState(who, Session, id.String()+": "+Overdue, actor.SessionOverdue)
	default:
		t.setState(who, Session, id.String(), actor.InSession)
	}
}
