package checkers

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// txn is a transaction, as some server was the first to apply it.
type txn struct {
	zxid    wire.Zxid
	fact    *history.Fact
	ask     *ask // nil: a server asked
	deletes []string
	answer  model.Answer
}

// bySessions reports whether the session's owner or life decided, which the model does not
// know.
func (t *txn) bySession() bool {
	return t.fact.Code == wire.SessionExpired || t.fact.Code == wire.SessionMoved
}

// askKey is how a transaction names the request that it was.
type askKey struct {
	session wire.SessionID
	xid     int32
	server  int // a client may ask the same of two
}

// order finds the transactions, and who asked for them.
func (c *court) order() {
	c.asks = map[askKey]*ask{}
	for _, d := range c.dialogues {
		for _, a := range d.asked {
			if a.Op.IsWrite() {
				c.asks[askKey{d.session, a.Xid, d.server}] = a
			}
		}
	}
	known, applying := map[wire.Zxid]*txn{}, map[int]*txn{}
	c.byAsk = map[*ask]*txn{}
	for i := range c.evidence.Facts {
		f := &c.evidence.Facts[i]
		switch t := applying[f.Server]; {
		case f.Kind == history.Applied && known[f.Zxid] == nil:
			known[f.Zxid] = c.add(f)
			applying[f.Server] = known[f.Zxid]
		case f.Kind == history.Applied:
			applying[f.Server] = nil // as another has, or as it has before it was restarted
		case f.Kind == history.NodeDeleted && t != nil:
			t.deletes = append(t.deletes, string(f.Path))
		}
	}
	c.addMerged(known)
	sorting.Func(c.txns, func(a, b *txn) int { return int(a.zxid - b.zxid) })
}

func (c *court) add(f *history.Fact) *txn {
	t := &txn{zxid: f.Zxid, fact: f, ask: c.asks[askKey{f.Session, f.Xid, f.Via}]}
	c.txns = append(c.txns, t)
	c.asked(t)
	return t
}

// addMerged adds the transactions that are committed, and that no server has applied:
//
//  1. A server that is to lead sends a state, and behind it the end of its log, which nobody has applied.
//  2. The learners merge the two, and install them as one.
//  3. One of them leads in its place, and sends it the whole as a state.
func (c *court) addMerged(known map[wire.Zxid]*txn) {
	for i := range c.evidence.Facts {
		if f := &c.evidence.Facts[i]; f.Kind == history.Merged && known[f.Zxid] == nil && held.TakenOver(c.evidence.Facts, f.Zxid) {
			known[f.Zxid] = c.add(f)
		}
	}
}

// knowsAll reports whether somebody has told of each transaction. If not, as in a history from before servers said what they
// merge, the model cannot be brought to their state, and nothing is decided.
func (c *court) knowsAll() bool {
	for i := range c.evidence.Facts {
		f := &c.evidence.Facts[i]
		if f.Kind != history.Restored || f.Zxid == 0 || slices.ContainsFunc(c.txns, func(t *txn) bool { return t.zxid == f.Zxid }) {
			continue
		}
		if held.TakenOver(c.evidence.Facts, f.Zxid) {
			c.Undecided(fmt.Sprintf("transaction %s reached every server in a snapshot, so none recorded what it was", f.Zxid))
			return false
		}
	}
	return true
}

// asked judges that a transaction was asked for, once.
func (c *court) asked(t *txn) {
	own := t.fact.Xid == 0 && (t.fact.Op != wire.OpError || t.bySession())
	switch before := c.byAsk[t.ask]; {
	case t.ask == nil && own:
		return
	case t.ask == nil:
		c.Find(askedOnce, "unasked", outcome.Bug, []uint64{t.fact.Seq}, "server %d applied transaction %s (%s of session %s, xid %d) at %s, but no client had requested it",
			t.fact.Server, t.zxid, t.fact.Note, t.fact.Session, t.fact.Xid, t.fact.At)
	case before != nil:
		c.Find(askedOnce, "twice", outcome.Bug, []uint64{before.fact.Seq, t.fact.Seq}, "the %s of session %s (xid %d) was applied twice, as transactions %s and %s",
			t.ask.Op, t.fact.Session, t.fact.Xid, before.zxid, t.zxid)
	default:
		c.byAsk[t.ask] = t
	}
}

// apply makes a transaction the state's last, and lets the model tell those who watch.
func (c *court) apply(t *txn) {
	c.Examined(1)
	c.last = t.zxid
	if t.bySession() {
		t.answer.Err = t.fact.Code
		return
	}
	w, ok := c.writeOf(t.fact, c.state.State)
	if !ok {
		return // nobody asked for it: that has been found
	}
	if w.Request.Op == wire.OpCloseSession && t.fact.Kind == history.Applied { // who merges has no clients to tell
		w.Order = c.ends(t)
	}
	var events []model.Event
	t.answer, events = c.state.Apply(w)
	c.threatsOf(t)
	c.judgeCode(t, w.Request)
	for _, ev := range events {
		c.dialogues[ev.Conn].expect = append(c.dialogues[ev.Conn].expect, expected{ev, t.zxid})
	}
}

// writeOf is a transaction as a request to a state.
func (c *court) writeOf(f *history.Fact, s *model.State) (w model.Write, ok bool) {
	w = model.Write{Zxid: f.Zxid, Millis: f.Millis, Session: f.Session, Local: !s.Knows(f.Session)}
	switch {
	case f.Code == wire.SessionExpired || f.Code == wire.SessionMoved:
		return w, false
	case c.asks[askKey{f.Session, f.Xid, f.Via}] != nil:
		a := c.asks[askKey{f.Session, f.Xid, f.Via}]
		w.Request, w.Who = a.Request, a.who
		if a.Op == wire.OpReconfig && (f.Code == wire.ReconfigInProgress && c.reconfigPending(a, f) || f.Code == wire.NewConfigNoQuorum) {
			w.Refused, w.InSync = f.Code, c.inSync(a, f)
		}
	case f.Op == wire.OpCreateSession || f.Op == wire.OpCloseSession || f.Op == wire.OpDeleteContainer:
		w.Request = wire.Request{Op: f.Op, Path: f.Path}
	default:
		return w, false
	}
	return w, true
}

// ends judges that the end of a session takes its nodes and no others, and returns the
// order in which it did.
func (c *court) ends(t *txn) []string {
	owned := sorting.Sorted(slices.Values(c.state.Owned(t.fact.Session)))
	if taken := sorting.Sorted(slices.Values(t.deletes)); !slices.Equal(taken, owned) {
		c.Find(ephemeralContract, "close", outcome.Bug, []uint64{t.fact.Seq}, "closing session %s (transaction %s) deleted the nodes %v, but it owned %v", t.fact.Session, t.zxid, taken, owned)
		return nil
	}
	return append([]string{}, t.deletes...)
}

func (c *court) threatsOf(t *txn) {
	switch failed := slices.ContainsFunc(t.answer.Results, func(x wire.Result) bool { return x.Err != wire.OK }); {
	case t.answer.Err != wire.OK:
		c.Threat(writeRefused, 1)
	case failed:
		c.Threat(multiFailed, 1)
	case t.fact.Op == wire.OpCloseSession:
		c.Threat(sessionEnded, 1)
	}
}

// judgeCode judges what became of a request, also if its client was never told.
func (c *court) judgeCode(t *txn, r wire.Request) {
	if t.fact.Code == t.answer.Err {
		return
	}
	c.Find(semanticModel, fmt.Sprintf("%s ends otherwise", r.Op), outcome.Bug, []uint64{t.fact.Seq}, "transaction %s (%s of %q by session %s) had the result %q; expected %q",
		t.zxid, r.Op, r.Path, t.fact.Session, t.fact.Code, t.answer.Err)
}
