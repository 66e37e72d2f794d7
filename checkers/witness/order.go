package witness

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// acked has the writes that were answered, in the order of their answers, each with the newest of
// all so far.
type acked []ack

type ack struct {
	at     uint64
	newest *step
}

// add takes in an answer; sort must follow.
func (a acked) add(s *step) acked {
	if s.verb.writes() && s.told {
		a = append(a, ack{s.answeredAt(), s})
	}
	return a
}

func (a acked) sort() {
	sorting.Nearly(a, func(x, y *ack) int { return cmp.Compare(x.at, y.at) })
	for i := 1; i < len(a); i++ {
		if a[i-1].newest.zxid > a[i].newest.zxid {
			a[i].newest = a[i-1].newest
		}
	}
}

// toldBefore returns the newest write that anybody was told of before a position, or nil. Only syncs and writes of unknown
// outcome ask for it, so the list is made for the first of them.
func (w *replay) toldBefore(seq uint64) *step {
	if w.acked == nil {
		w.acked = make(acked, 0, len(w.steps))
		for i := range w.steps {
			w.acked = w.acked.add(&w.steps[i])
		}
		w.acked.sort()
	}
	i, _ := slices.BinarySearchFunc(w.acked, seq, func(x ack, seq uint64) int { return cmp.Compare(x.at, seq) })
	if i == 0 {
		return nil
	}
	return w.acked[i-1].newest
}

// judgeOrder judges the place of an answer by those before it. What it compares with are single
// answers, the latest of their kind, because all of an order hold if its neighbours do.
func (w *replay) judgeOrder(s *step) {
	if s.verb == nothing {
		return
	}
	w.Examined(1)
	x := w.session(s.session)
	w.judgeEnd(x, s)
	if s.told {
		w.Threat(answered, 1)
		w.judgeFuture(s)
		w.judgeSession(x, s)
	}
	if s.verb.writes() {
		w.judgeUnique(s)
		w.lastWrite = s
		if w.lastAsked == nil || s.asked() > w.lastAsked.asked() {
			w.lastAsked = s
		}
	}
	if s.verb == endSession && s.code == wire.OK {
		w.end(x, s)
	}
}

func (w *replay) judgeUnique(s *step) {
	if b := w.lastWrite; b != nil && b.zxid == s.zxid {
		w.Find(OneZxid, "shared", outcome.Bug, []uint64{b.seq(), s.seq()}, "%s and %s, both with zxid %s: two writes share a zxid", w.tell(b), w.tell(s), s.zxid)
	}
}

// judgeFuture judges that whatever stands before an answer had been asked for when that came.
func (w *replay) judgeFuture(s *step) {
	b := w.lastAsked
	if b == nil || s.zxid == 0 {
		return
	}
	if s.verb.writes() && b.answeredAt() > s.asked() && b.asked() < s.answeredAt() {
		w.Threat(overlap, 1)
	}
	if b.asked() < s.answeredAt() {
		return
	}
	id, shape, due := NoFuture, "seen early", "a reply cannot show a change that was requested later"
	if s.verb.writes() {
		id, shape, due = RealTime, "late", "the write that returned first must be ordered first"
	}
	w.Find(id, shape, outcome.Bug, []uint64{s.seq(), b.seq()}, "%s with zxid %s, but %s; it was sent after that, yet has the earlier zxid %s: %s", w.tell(s), s.zxid, w.tell(b), b.zxid, due)
}

// judgeEnd judges that nothing happens in a session that is over.
func (w *replay) judgeEnd(x *session, s *step) {
	if x.ended == nil || x.ended.zxid >= s.zxid || s.op == nil || s.code != wire.OK {
		return
	}
	w.Find(OverIsOver, "served", outcome.Bug, []uint64{x.ended.seq(), s.seq()}, "%s with zxid %s in session %s, but that session was closed at zxid %s; expected a rejection", w.tell(s), s.zxid, s.session, x.ended.zxid)
}

// judgeSession judges the answer by those of the same session.
func (w *replay) judgeSession(x *session, s *step) {
	if s.xid <= 0 || s.op.Tries > 1 { // one that is made again has a later xid than those that it is sent before
		return
	}
	if b := x.last; b != nil && b.xid > s.xid {
		w.misplaced(b, s)
	} else {
		x.last = s
	}
	w.judgeSync(x, s)
	switch {
	case s.verb == sync:
		x.sync, x.fresh = s, w.toldBefore(s.asked())
	case s.verb.writes():
		x.write = s
	case x.write != nil && x.write.xid < s.xid:
		w.Threat(readAfterWrite, 1)
	}
}

// misplaced names the rule by which of two answers one cannot stand behind the other: the service
// had its request first.
func (w *replay) misplaced(b, s *step) {
	id, shape, due := OneImage, "back in time", "expected zxid %s or later"
	switch {
	case b.verb.writes() && s.verb.writes():
		id, shape, due = ClientOrder, "overtaken", "expected a zxid after %s"
	case s.verb.writes():
		id, shape, due = OwnWrites, "not seen", "expected it to see the write with zxid %s"
	}
	w.Find(id, shape, outcome.Bug, []uint64{s.seq(), b.seq()}, "%s with zxid %s (xid %d), but earlier in the same session %s with zxid %s (xid %d); "+due,
		w.tell(b), b.zxid, b.xid, w.tell(s), s.zxid, s.xid, s.zxid)
}

// judgeSync judges a read behind a sync. That shows what was answered before, but ZooKeeper does not
// promise it.
func (w *replay) judgeSync(x *session, s *step) {
	if s.verb.writes() || s.verb == sync || x.sync == nil || x.sync.xid > s.xid {
		return
	}
	w.Threat(readAfterSync, 1)
	if x.fresh != nil && s.zxid < x.fresh.zxid {
		w.Find(SyncThenRead, "stale", outcome.Limitation, []uint64{x.fresh.seq(), x.sync.seq(), s.seq()}, "%s with zxid %s, after a sync called at %s, but missed an earlier write: %s with zxid %s",
			w.tell(s), s.zxid, x.sync.op.CallAt, w.tell(x.fresh), x.fresh.zxid)
	}
}

// end notes where a session ends.
func (w *replay) end(x *session, s *step) {
	w.Threat(sessionOver, 1)
	if x.ended == nil {
		x.ended = s
	}
}

// tell says what an answer was, and when it came.
func (w *replay) tell(s *step) string {
	switch {
	case s.op == nil:
		return "the server-initiated " + s.txn.fact.Note + " at " + s.txn.fact.At.String()
	case !s.told:
		return checkers.ClientName(s.op.Client) + "'s " + s.op.Name + quoted(s.path) + ", sent at " + s.op.CallAt.String() + ", had an unknown outcome"
	case s.code != wire.OK:
		return checkers.ClientName(s.op.Client) + "'s " + s.op.Name + quoted(s.path) + " was rejected at " + s.op.ReturnAt.String() + " (" + s.code.String() + ")"
	}
	return checkers.ClientName(s.op.Client) + "'s " + s.op.Name + quoted(s.path) + " returned at " + s.op.ReturnAt.String()
}

func quoted(p wire.Path) string {
	if p == "" {
		return ""
	}
	return " of " + string(p)
}
