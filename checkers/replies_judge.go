package checkers

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// judgeReply judges one reply, and the events that came before it.
func (c *court) judgeReply(d *dialogue, x *reply) {
	c.Examined(1)
	if d.conn == nil {
		d.conn = c.connect(c.state, c.indexOf(d), d)
	}
	want, fired, ok := c.answer(d, x)
	if !ok {
		return
	}
	for _, ev := range fired {
		d.expect = append(d.expect, expected{Event: ev})
	}
	if (x.ask.getsNoZxid() || c.judgeEvents(d, x.notices, x)) && c.judgePlace(d, x) {
		c.judgeBytes(d, x, want)
	}
}

func (c *court) indexOf(d *dialogue) int {
	for i, o := range c.dialogues {
		if o == d {
			return i
		}
	}
	panic("checkers: a connection that was not recorded")
}

// answer is what the model says.
func (c *court) answer(d *dialogue, x *reply) (want model.Answer, fired []model.Event, ok bool) {
	if x.ask.Op == wire.OpCloseSession && c.byAsk[x.ask] == nil && !c.state.Knows(d.session) {
		return model.Answer{}, nil, true // its server alone knew the session
	}
	if !x.ask.Op.IsWrite() {
		want, fired = c.state.Read(d.conn, c.withoutOwnConfig(x))
		return want, fired, true
	}
	t := c.byAsk[x.ask]
	if t == nil || t.zxid != x.zxid {
		c.wrong(d, replyZxid, "write", []uint64{x.ask.frame.Seq, x.frame.Seq}, "its %s (xid %d) returned zxid %s at %s, which is not its transaction", x.ask.Op, x.ask.Xid, x.zxid, x.frame.At)
		return want, nil, false
	}
	if t.fact.Code == wire.SessionMoved {
		c.wrong(d, sessionOwner, "answered", []uint64{x.ask.frame.Seq, x.frame.Seq}, "its %s (xid %d) returned \"session moved\" at %s; the server should have closed the connection", x.ask.Op, x.ask.Xid, x.frame.At)
		return want, nil, false
	}
	return t.answer, nil, true
}

// withoutOwnConfig returns the request of a reply. Until the first reconfig, each server writes its configuration down when it
// likes (see judgeOwnConfig). So a watch on it may fire when it is restored, and is then left out, with its notification.
func (c *court) withoutOwnConfig(x *reply) wire.Request {
	r := x.ask.Request
	i := slices.IndexFunc(x.notices, func(n notice) bool { return n.Path == configNode && n.Type == wire.NodeDataChanged })
	if i >= 0 && !c.state.Reconfigured() && slices.Contains(r.DataWatches, configNode) {
		x.notices = slices.Delete(x.notices, i, i+1)
		r.DataWatches = slices.DeleteFunc(slices.Clone(r.DataWatches), func(path string) bool { return path == configNode })
	}
	return r
}

const configNode = "/zookeeper/config"

// judgePlace judges that the server was where the reply says, between request and reply.
func (c *court) judgePlace(d *dialogue, x *reply) bool {
	if x.ask.getsNoZxid() {
		return true
	}
	least, most := c.at(d.server, x.ask.frame.Seq).zxid, c.at(d.server, x.frame.Seq).most
	// The beginning of an epoch is shown before it has a transaction.
	if x.zxid < least || c.last > most || x.zxid > c.last && x.zxid.Counter() != 0 {
		c.wrong(d, replyZxid, "read", []uint64{x.ask.frame.Seq, x.frame.Seq}, "its %s returned zxid %s at %s, but the server was at %s when the request was sent and at %s when it replied",
			x.ask.Op, x.zxid, x.frame.At, least, most)
		return false
	}
	return true
}

// judgeBytes judges the reply itself.
func (c *court) judgeBytes(d *dialogue, x *reply, want model.Answer) {
	if x.ask.Op == wire.OpGetData && x.ask.Path == configNode && !c.state.Reconfigured() {
		c.judgeOwnConfig(d, x)
		return
	}
	want.Xid = x.xid
	if !x.ask.getsNoZxid() {
		want.Zxid = x.zxid
	}
	var e wire.Encoder
	want.Encode(&e, x.ask.Op)
	if bytes.Equal(e.Buf, x.frame.Bytes) {
		return
	}
	got, err := wire.DecodeReply(x.frame.Bytes, x.ask.Op)
	rule := semanticModel
	if x.ask.Op == wire.OpMulti {
		rule = multiAtomic
	}
	before := len(c.check.Findings)
	c.wrong(d, rule, fmt.Sprint(x.ask.Op), []uint64{x.ask.frame.Seq, x.frame.Seq}, "its %s %q (xid %d) returned %s at %s, after transaction %s; expected %s",
		x.ask.Op, x.ask.Path, x.ask.Xid, replyText(got, err), x.frame.At, c.last, replyText(want.Reply, nil))
	if len(c.check.Findings) > before && err == nil {
		c.check.Findings[before].Mismatches = mismatches(got, want.Reply)
	}
}

// judgeOwnConfig judges a read of the configuration that a server was started with. When it wrote
// that down, and so its version, is its own affair. A connection ends with the life of its server:
// the one that answers was there when the client said hello.
func (c *court) judgeOwnConfig(d *dialogue, x *reply) {
	if c.file == nil {
		return
	}
	got, err := wire.DecodeReply(x.frame.Bytes, x.ask.Op)
	if d.readOnly && len(got.Data) == 0 { // a server writes it down when it leads or follows, which this one may not have done yet
		return
	}
	shown, _, _ := bytes.Cut(got.Data, []byte("\nversion="))
	if want := c.file(len(c.applied), c.starts(d.server, d.hello.Seq)); string(shown) != want {
		c.wrong(d, semanticModel, "members", []uint64{x.ask.frame.Seq, x.frame.Seq}, "its read of the configuration returned %s at %s, but that server was started with %q", replyText(got, err), x.frame.At, want)
	}
}

// starts counts how often a server was started before a position.
func (c *court) starts(server int, before uint64) (n int) {
	for i := range c.evidence.Facts {
		if f := &c.evidence.Facts[i]; f.Kind == history.Started && f.Server == server && f.Seq < before {
			n++
		}
	}
	return n
}

// judgeEvents judges that those came which the model fired, in order, and each when its
// server could know of it. Behind the last reply some may be on their way.
func (c *court) judgeEvents(d *dialogue, came []notice, before *reply) bool {
	c.Threat(eventTold, len(came))
	for i, n := range came {
		c.Examined(1)
		if i >= len(d.expect) || d.expect[i].Type != n.Type || d.expect[i].Path != string(n.Path) {
			want := "nothing"
			if i < len(d.expect) {
				want = fmt.Sprintf("%s %q (transaction %s)", d.expect[i].Type, d.expect[i].Path, d.expect[i].zxid)
			}
			c.wrong(d, watchContract, "other", []uint64{n.frame.Seq}, "it was notified of %s %q at %s; expected %s", n.Type, n.Path, n.frame.At, want)
			return false
		}
		if want := c.version.EventZxid(cmp.Or(d.expect[i].zxid, -1)); n.Zxid != want {
			c.wrong(d, watchContract, "zxid", []uint64{n.frame.Seq}, "got the event %s %q at %s with zxid %s, want %s", n.Type, n.Path, n.frame.At, n.Zxid, want)
			return false
		}
		if z := d.expect[i].zxid; z > c.at(d.server, n.frame.Seq).most {
			c.wrong(d, watchContract, "premature", []uint64{n.frame.Seq}, "it was notified of %s %q at %s, before the server had applied %s", n.Type, n.Path, n.frame.At, z)
			return false
		}
	}
	if before != nil && len(came) < len(d.expect) {
		lost := d.expect[len(came)]
		c.wrong(d, watchContract, "lost", []uint64{before.frame.Seq}, "it was not notified of %s %q (transaction %s) before its %s returned zxid %s at %s",
			lost.Type, lost.Path, lost.zxid, before.ask.Op, before.zxid, before.frame.At)
		return false
	}
	d.expect = d.expect[:0]
	return true
}

// judgeRest judges the events behind the last reply.
func (c *court) judgeRest(d *dialogue) {
	if rest := d.restOfTransactions(); !d.over && len(rest) > 0 {
		c.judgeEvents(d, rest, nil)
	}
	c.leave(d)
}

// restOfTransactions leaves out of the events behind the last reply those that a setWatches may
// have fired which was never answered: the answer would say behind which transaction that was.
// Events leave as the client takes them, so the connection can end between them and the answer.
func (d *dialogue) restOfTransactions() (rest []notice) {
	if len(d.asked) <= len(d.replies) {
		return d.rest
	}
	a := d.asked[len(d.replies)]
	if a.Op != wire.OpSetWatches && a.Op != wire.OpSetWatches2 {
		return d.rest
	}
	for _, n := range d.rest {
		if !slices.Contains(slices.Concat(a.DataWatches, a.ExistWatches, a.ChildWatches), string(n.Path)) {
			rest = append(rest, n)
		}
	}
	return rest
}
