package checkers

import (
	"math"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// span is a time in which a server lets clients read without a leader. It shows one state,
// which is the service's behind base, and transactions behind that need not be committed.
type span struct {
	server      int
	from, until uint64
	base        wire.Zxid
	tail        []*history.Fact
	judged      bool
}

func (s *span) last() wire.Zxid {
	if n := len(s.tail); n > 0 {
		return s.tail[n-1].Zxid
	}
	return s.base
}

// spansOf finds them in the facts. One ends with the process, if with nothing else.
func spansOf(facts []history.Fact) (all []*span) {
	open := map[int]*span{}
	for i := range facts {
		f := &facts[i]
		s := open[f.Server]
		switch f.Kind {
		case history.ReadOnlyBegan:
			s = &span{server: f.Server, from: f.Seq, until: math.MaxUint64, base: f.Zxid}
			open[f.Server], all = s, append(all, s)
		case history.Shown:
			s.tail = append(s.tail, f)
		case history.ReadOnlyEnded, history.Stopped, history.Started:
			if s != nil {
				s.until = f.Seq
				delete(open, f.Server)
			}
		}
	}
	return all
}

// spanOf returns in which span a connection was greeted, or nil.
func (c *court) spanOf(d *dialogue) (found *span) {
	for _, s := range c.spans {
		if s.server == d.server && s.from < d.welcome.Seq && s.until > d.hello.Seq {
			found = s
		}
	}
	return found
}

// judgeReadOnly judges all connections to servers without a leader, each by the state that its
// server shows. They are no part of the order of transactions.
func (c *court) judgeReadOnly() {
	for _, d := range c.dialogues {
		if d.session == 0 {
			continue
		}
		s := c.spanOf(d)
		c.Examined(1)
		switch {
		case d.readOnly && s == nil:
			c.wrong(d, readOnlyRule, "says so", []uint64{d.welcome.Seq}, "the connect response at %s said that the server is read-only, but it is not", d.welcome.At)
		case !d.readOnly && s != nil && s.from < d.hello.Seq && s.until > d.welcome.Seq:
			c.wrong(d, readOnlyRule, "says nothing", []uint64{s.from, d.welcome.Seq}, "the connect response at %s did not say that the server is read-only", d.welcome.At)
		case d.readOnly && !d.wantsReadOnly:
			c.wrong(d, readOnlyRule, "let in", []uint64{d.hello.Seq, d.welcome.Seq}, "a read-only server accepted it at %s, although it had not asked for read-only mode", d.welcome.At)
		case d.readOnly:
			d.span = s
		}
	}
}

// settleReadOnly judges the replies of the spans that begin behind the present state.
func (c *court) settleReadOnly(before wire.Zxid) {
	for _, s := range c.spans {
		if s.judged || s.base >= before {
			continue
		}
		s.judged = true
		var shown *model.Server
		for i, d := range c.dialogues {
			if d.span != s || d.over {
				continue
			}
			if shown == nil {
				shown = c.shown(s)
			}
			d.conn = c.connect(shown, i, d)
			c.judgeShown(d, shown)
		}
	}
}

// shown is the state that is shown: a copy of the present one, with what is behind it.
func (c *court) shown(s *span) *model.Server {
	v := model.NewServer(c.state.Clone())
	for _, f := range s.tail {
		if w, ok := c.writeOf(f, v.State); ok {
			v.Apply(w)
		}
	}
	return v
}

// judgeShown judges a connection from its first to its last reply.
func (c *court) judgeShown(d *dialogue, v *model.Server) {
	if v.Knows(d.session) {
		c.wrong(d, ownSession, "global", []uint64{d.span.from, d.welcome.Seq}, "it resumed a global session at %s on a read-only server", d.welcome.At)
		return
	}
	stamp := d.span.last()
	for i := range d.replies {
		x := &d.replies[i]
		if !x.ask.getsNoZxid() { // the beginning of an epoch is shown before it has a transaction
			if x.zxid != stamp && (x.zxid.Counter() != 0 || x.zxid < stamp) {
				c.wrong(d, readOnlyRule, "zxid", []uint64{d.span.from, x.frame.Seq}, "its %s returned zxid %s at %s, but the server's log ends at %s", x.ask.Op, x.zxid, x.frame.At, stamp)
				return
			}
			stamp = x.zxid
		}
		want, fired := model.Answer{}, []model.Event(nil)
		switch {
		case x.ask.Op == wire.OpCloseSession:
		case x.ask.Op.IsWrite() || x.ask.Op == wire.OpSync:
			want.Err = wire.NotReadOnly
			c.Threat(writtenReadOnly, 1)
		default:
			want, fired = v.Read(d.conn, c.withoutOwnConfig(x))
			c.Threat(readReadOnly, 1)
		}
		for _, ev := range fired {
			d.expect = append(d.expect, expected{Event: ev})
		}
		if !c.judgeEvents(d, x.notices, x) {
			return
		}
		if c.judgeBytes(d, x, want); d.over {
			return
		}
	}
	if rest := d.restOfTransactions(); len(rest) > 0 {
		c.judgeEvents(d, rest, nil)
	}
	d.over = true
}
