package witness

import (
	"cmp"
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// judgeGranted judges how long the service lets sessions be silent.
func (w *replay) judgeGranted() {
	least, most := 2*w.cfg.Tick, 20*w.cfg.Tick
	for i := range w.evidence.Ops {
		op := &w.evidence.Ops[i]
		if op.Kind != history.Event || op.Name != connected || op.Detail == nil || op.Detail.TimeoutMillis == 0 || most == 0 {
			continue
		}
		w.Examined(1)
		w.Threat(sessionBegun, 1)
		if d := time.Duration(op.Detail.TimeoutMillis) * time.Millisecond; d < least || d > most {
			w.Find(TimeoutGranted, "out of range", outcome.Bug, []uint64{op.Call}, "%s was granted a timeout of %s for session %s at %s; with a tick of %s it must be between %s and %s",
				checkers.ClientName(op.Client), d, op.Session, op.CallAt, w.cfg.Tick, least, most)
		}
	}
}

// timeouts is the range of what a session was granted. A client asks again in each handshake.
type timeouts struct{ shortest, longest time.Duration }

// grantedTimeouts has no entry for a session whose client has never got an answer. Nobody has seen what that was granted.
func grantedTimeouts(log *history.Log, configured time.Duration) map[wire.SessionID]timeouts {
	all := map[wire.SessionID]timeouts{}
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Name == history.Handshake && op.Detail != nil && op.Detail.TimeoutMillis > 0 {
			all[op.Session] = all[op.Session].including(time.Duration(op.Detail.TimeoutMillis) * time.Millisecond)
		}
	}
	var limits timeouts
	if log.Initial != nil {
		for _, limit := range log.Initial.MaxSessions {
			limits = limits.including(time.Duration(limit))
		}
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		switch seen, known := all[op.Session]; {
		case !known && op.Status == history.OK:
			all[op.Session] = timeouts{configured, configured}
		case op.Name == history.Handshake && op.Status != history.OK && limits.shortest > 0 && seen.longest >= limits.shortest:
			// The lost reply may have come from a server with another limit.
			all[op.Session] = seen.including(limits.shortest).including(limits.longest)
		}
	}
	return all
}

func (t timeouts) including(d time.Duration) timeouts {
	return timeouts{min(d, cmp.Or(t.shortest, d)), max(d, t.longest)}
}

// timeoutsOf returns zeros if they are unknown.
func (w *replay) timeoutsOf(id wire.SessionID) timeouts { return w.granted[id] }

// judgeWaits judges that whoever waits for a watch is told when the session is over.
func (w *replay) judgeWaits() {
	over, last := map[wire.SessionID]*history.Op{}, clock.Instant(0)
	for i := range w.evidence.Ops {
		op := &w.evidence.Ops[i]
		last = max(last, op.CallAt, op.ReturnAt)
		if op.Kind == history.Event && (op.Name == "session expired" || op.Name == "session closed") && over[op.Session] == nil {
			over[op.Session] = op
		}
	}
	for i := range w.evidence.Ops {
		op := &w.evidence.Ops[i]
		end := over[op.Session]
		if op.Name != history.Waiting || end == nil || op.Call > end.Call || end.CallAt == last {
			continue
		}
		w.Threat(sessionOverAwaited, 1)
		if _, died := w.evidence.Died.After(op.Client, op.Call); op.Return == 0 && !died {
			w.Find(WaitersTold, "nobody said so", outcome.Bug, []uint64{op.Call, end.Call}, "%s has waited since %s for a watch on %s, but was not notified that session %s ended at %s",
				checkers.ClientName(op.Client), op.CallAt, op.Path, op.Session, end.CallAt)
		}
	}
}

// expiryGrace is how much longer than its timeout a session may live on: a tick that it is rounded up to, what was on
// its way, and the transaction that ends it.
const expiryGrace = 3 * time.Second

// judgeSilent judges that the session of a client that has died ends, when all faults are over and somebody leads.
func (w *replay) judgeSilent() {
	calm, end := w.evidence.Stable()
	if calm == 0 || w.cfg.Beyond || w.unseen {
		return
	}
	last, died := map[wire.SessionID]uint64{}, map[uint64]clock.Instant{}
	for i := range w.evidence.Ops {
		last[w.evidence.Ops[i].Session] = w.evidence.Ops[i].Call
	}
	for i := range w.evidence.Facts {
		if f := &w.evidence.Facts[i]; f.Kind == history.ClientStopped {
			died[f.Seq] = f.At
		}
	}
	for i := range w.steps {
		s := &w.steps[i]
		client, known := w.evidence.Owner(s.session)
		at, dead := w.evidence.Died.After(client, last[s.session])
		timeout := w.timeoutsOf(s.session).longest
		if s.verb != openSession || !known || !dead || timeout == 0 {
			continue
		}
		w.Threat(clientDied, 1)
		from := max(calm, died[at])
		if w.session(s.session).ended == nil && end > from.Add(timeout+expiryGrace) {
			w.Find(SilentEnds, "lives on", outcome.Bug, []uint64{s.seq(), at}, "%s crashed at %s, but its session %s is still open at %s; the timeout is %s",
				checkers.ClientName(client), died[at], s.session, end, timeout)
		}
	}
}

// judgeMoves judges that a server which a session has left carries out nothing more that it was sent there.
func (w *replay) judgeMoves() {
	newest := map[wire.SessionID]*step{}
	for i := range w.steps {
		s := &w.steps[i]
		if s.txn == nil || !s.txn.requested() || s.txn.fact.Via == 0 || s.txn.fact.Code != wire.OK {
			continue
		}
		f, b := s.txn.fact, newest[s.session]
		if b != nil && b.txn.fact.Via != f.Via {
			w.Threat(sessionMoved, 1)
			if w.requests.SentBefore(s.txn.request, b.txn.request) {
				w.Find(MovedRefused, "served", outcome.Bug, []uint64{b.txn.fact.Seq, f.Seq}, "the %s of session %s through server %d (xid %d) became transaction %s, but the session had already moved to server %d and sent xid %d there; expected an error (%s)",
					f.Note, s.session, f.Via, f.Xid, f.Zxid, b.txn.fact.Via, b.txn.fact.Xid, wire.SessionMoved)
			}
		}
		if b == nil || w.requests.SentBefore(b.txn.request, s.txn.request) {
			newest[s.session] = s
		}
	}
}

// What is measured of reads.
const (
	ChangesBehind = "transactions that a read is behind"
	MillisBehind  = "ms that a read is behind"
)

// measureAge measures how far a read is behind what had been applied when it was asked for: by how many transactions, and
// since when.
func (w *replay) measureAge(s *step) {
	applied := sort.Search(len(w.order), func(i int) bool { return w.order[i].fact.At > s.op.CallAt })
	shown := sort.Search(applied, func(i int) bool { return w.order[i].fact.Zxid > s.zxid })
	since := s.op.CallAt
	if shown < applied {
		since = w.order[shown].fact.At
	}
	w.Measure(ChangesBehind, applied-shown)
	w.Measure(MillisBehind, int(s.op.CallAt.Sub(since)/time.Millisecond))
}

// judgeAge judges that no read is older than the service may be behind.
func (w *replay) judgeAge() {
	if w.cfg.Behind == 0 || !w.allTold() {
		return
	}
	for i := range w.steps {
		s := &w.steps[i]
		if !s.told || s.verb.writes() || s.verb == nothing || s.zxid == 0 {
			continue
		}
		w.Threat(staleRead, 1)
		w.measureAge(s)
		old := s.op.CallAt - clock.Instant(w.cfg.Behind)
		n := sort.Search(len(w.order), func(i int) bool { return w.order[i].fact.At > old })
		if n > 0 && w.order[n-1].fact.Zxid > s.zxid {
			f := w.order[n-1].fact
			w.Find(Timely, "too old", outcome.Bug, []uint64{s.seq(), f.Seq}, "%s with zxid %s, but transaction %s had been applied at %s; a client that lags by more than %s must be disconnected",
				w.tell(s), s.zxid, f.Zxid, f.At, w.cfg.Behind)
		}
	}
}
