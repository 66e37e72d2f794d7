package checkers

import (
	"math"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// own is a session that a server has made for itself: no transaction had opened it when its
// client was told of it.
type own struct {
	by     *dialogue
	opened uint64 // when a leader proposed to open it after all
	ended  uint64 // when its server changed its part, or died, or ended it
}

// judgeOwn judges where the sessions that only one server knows are used.
func (c *court) judgeOwn() {
	opened := map[wire.SessionID]uint64{}
	for i := range c.evidence.Facts {
		f := &c.evidence.Facts[i]
		if opens := f.Kind == history.SessionOpening || f.Kind == history.SessionOpened; opens && opened[f.Session] == 0 {
			opened[f.Session] = f.Seq
		}
	}
	owns := map[wire.SessionID]*own{}
	for _, d := range c.dialogues {
		if at, ok := opened[d.session]; d.session != 0 && d.again == 0 && (!ok || at > d.welcome.Seq) {
			owns[d.session] = &own{by: d, opened: math.MaxUint64, ended: c.partEnds(d)}
			if ok {
				owns[d.session].opened = at
			}
		}
	}
	c.judgeOwnTxns(owns)
	for _, d := range c.dialogues {
		if o := owns[d.session]; o != nil && d.again != 0 {
			c.judgeAgain(d, o)
		}
	}
}

// partEnds returns when the part of the server that has greeted a connection ends, or it ends
// the session.
func (c *court) partEnds(d *dialogue) uint64 {
	for i := range c.evidence.Facts {
		f := &c.evidence.Facts[i]
		if f.Server != d.server || f.Seq < d.welcome.Seq {
			continue
		}
		switch f.Kind {
		case history.Stopped, history.Started, history.ReadOnlyEnded:
			return f.Seq
		case history.Role:
			if f.Role == history.Looking {
				return f.Seq
			}
		case history.SessionExpired:
			if f.Session == d.session {
				return f.Seq
			}
		}
	}
	return math.MaxUint64
}

// judgeAgain judges a connection that goes on with such a session.
func (c *court) judgeAgain(d *dialogue, o *own) {
	c.Threat(ownSessionUsed, 1)
	c.Examined(1)
	if o.opened < d.welcome.Seq {
		return
	}
	switch {
	case d.server != o.by.server:
		c.Find(ownSession, "elsewhere", outcome.Bug, []uint64{o.by.welcome.Seq, d.welcome.Seq}, "%s resumed the local session %s on server %d at %s, but that session exists only on server %d",
			ClientName(d.client), d.session, d.server, d.welcome.At, o.by.server)
	case o.ended < d.hello.Seq:
		c.Find(ownSession, "outlived", outcome.Bug, []uint64{o.by.welcome.Seq, o.ended, d.welcome.Seq}, "%s resumed the local session %s at %s, but it ended when server %d left its role or expired it",
			ClientName(d.client), d.session, d.welcome.At, d.server)
	}
}

// judgeOwnTxns judges that a session of a server that is read-only stays that, and that
// nothing is done for a session of nobody's.
func (c *court) judgeOwnTxns(owns map[wire.SessionID]*own) {
	known := map[wire.SessionID]bool{}
	for _, t := range c.txns {
		s := t.fact.Session
		known[s] = known[s] || t.fact.Op == wire.OpCreateSession
		o := owns[s]
		if o != nil && !o.by.readOnly {
			c.Threat(ownSessionUsed, 1)
		}
		switch {
		case s == 0 || t.fact.Code != wire.OK:
		case o != nil && o.by.readOnly:
			c.Find(ownSession, "read-only", outcome.Bug, []uint64{o.by.welcome.Seq, t.fact.Seq}, "session %s was created by server %d in read-only mode, but transaction %s (%s) belongs to it", s, o.by.server, t.zxid, t.fact.Note)
		case o == nil && !known[s] && t.ask != nil:
			c.Find(ownSession, "unknown", outcome.Bug, []uint64{t.fact.Seq}, "transaction %s (%s) belongs to session %s, which was never created", t.zxid, t.fact.Note, s)
		}
	}
}
