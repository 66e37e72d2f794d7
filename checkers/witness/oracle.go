package witness

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// txn is a transaction as the first server has reported it that applied it.
type txn struct {
	fact       *history.Fact
	request    requests.ID // zero if a server made it, or if it is not known which request it was
	made, gone []wire.Path // ephemeral nodes
	known      bool        // who asked for it is known
}

// requested reports whether it is known which request became the transaction.
func (t *txn) requested() bool { return t.request != requests.ID{} }

// askServers lets the servers say what became of each write, if their facts are there.
func (w *replay) askServers() {
	order := w.transactions()
	if len(order) == 0 {
		return
	}
	w.order = order
	w.judgeZxids(order)
	for i := range w.steps {
		if s := &w.steps[i]; s.verb.writes() {
			w.confirm(s)
		}
	}
	w.resolve(order)
}

// transactions returns all transactions in their order.
func (w *replay) transactions() (order []*txn) {
	applying := map[int]*txn{} // by server
	for i := range w.evidence.Facts {
		f := &w.evidence.Facts[i]
		switch t := applying[f.Server]; {
		case f.Kind == history.Applied:
			applying[f.Server] = nil
			if w.txns[f.Zxid] == nil {
				t = &txn{fact: f, request: w.requests.Behind(f)}
				if w.txns == nil {
					w.txns = map[wire.Zxid]*txn{}
				}
				w.txns[f.Zxid], applying[f.Server], order = t, t, append(order, t)
			}
		case t == nil:
		case f.Kind == history.NodeCreated:
			t.made = append(t.made, f.Path)
		case f.Kind == history.NodeDeleted:
			t.gone = append(t.gone, f.Path)
		}
	}
	slices.SortFunc(order, func(a, b *txn) int { return cmp.Compare(a.fact.Zxid, b.fact.Zxid) })
	return order
}

// judgeZxids looks for transactions that are not there. One that all servers have taken from
// their disks as they started is in nobody's report.
func (w *replay) judgeZxids(order []*txn) {
	logged := map[wire.Zxid]bool{}
	for i := range w.evidence.Facts {
		switch f := &w.evidence.Facts[i]; f.Kind {
		case history.Logged:
			logged[f.Zxid] = true
		case history.Restored, history.Established:
			w.unseen = w.unseen || f.Zxid > 0 && w.txns[f.Zxid] == nil
		}
	}
	for i := 1; i < len(order); i++ {
		a, b := order[i-1].fact, order[i].fact
		next := a.Zxid + 1
		switch {
		case a.Zxid.Epoch() != b.Zxid.Epoch():
			w.Threat(newEpoch, 1)
		case next == b.Zxid:
		case logged[next]:
			w.unseen = true
		default:
			w.Find(ZxidOrder, "gap", outcome.Bug, []uint64{a.Seq, b.Seq}, "server %d applied transaction %s at %s, and the next one of that epoch is %s, at %s; expected %s, which no server has seen",
				a.Server, a.Zxid, a.At, b.Zxid, b.At, next)
		}
	}
}

// confirm compares a write that was answered with the transaction that has its zxid.
func (w *replay) confirm(s *step) {
	t := w.txns[s.zxid]
	switch {
	case t == nil && (s.code != wire.OK || w.unseen):
		return
	case t == nil:
		w.Find(Persists, "never applied", outcome.Bug, []uint64{s.seq()}, "%s, but no server applied its transaction %s: an acknowledged write is lost", w.tell(s), s.zxid)
		s.verb = nothing // it has changed nothing
		return
	case t.requested() && t.request != s.id:
		w.Find(OneZxid, "another's", outcome.Bug, []uint64{s.seq(), t.fact.Seq}, "%s, but transaction %s is the %s of session %s (xid %d): two writes share a zxid",
			w.tell(s), s.zxid, t.fact.Note, t.fact.Session, t.fact.Xid)
		return
	}
	s.txn, t.known = t, true
}

// resolve finds the transactions of writes whose clients were not told, and those of servers. What
// is left has not taken effect, and never will, unless some transactions are unseen.
func (w *replay) resolve(order []*txn) {
	open := map[requests.ID]*loose{}
	for i := range w.loose {
		open[w.loose[i].id] = &w.loose[i]
	}
	became := map[requests.ID]*txn{}
	for _, t := range order {
		if t.fact.Code == wire.OK && t.requested() {
			if before := became[t.request]; before != nil {
				w.Find(AtMostOnce, "two transactions", outcome.Bug, []uint64{before.fact.Seq, t.fact.Seq}, "the %s of session %s (xid %d) was applied twice, as transactions %s and %s",
					t.fact.Note, t.fact.Session, t.fact.Xid, before.fact.Zxid, t.fact.Zxid)
			}
			became[t.request] = t
		}
		if !t.known {
			w.adopt(t, open[t.request])
		}
	}
	if !w.unseen {
		w.loose = nil
	}
	w.loose = slices.DeleteFunc(w.loose, func(l loose) bool { return l.txn != nil })
}

// adopt makes a step of a transaction that no answer tells of.
func (w *replay) adopt(t *txn, l *loose) {
	s := step{session: t.fact.Session, xid: t.fact.Xid, verb: verbOf(t.fact.Op.String()), path: t.fact.Path}
	switch {
	case l != nil && t.requested():
		l.txn = t
		s = l.step
	case t.fact.Code != wire.OK || t.fact.Op == wire.OpError:
		return // it was refused, whoever asked
	case s.verb != openSession && s.verb != endSession && s.verb != removeIdle:
		s.verb = unknownWrite
	}
	s.zxid, s.code, s.txn = t.fact.Zxid, t.fact.Code, t
	w.steps = append(w.steps, s)
}
