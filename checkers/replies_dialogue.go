package checkers

import (
	"errors"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// dialogue is all that went over one connection.
type dialogue struct {
	client, number, server int
	session                wire.SessionID
	wanted, timeout        int32 // in milliseconds: asked for, and granted
	hello                  *history.Frame
	wantsReadOnly          bool
	readOnly               bool
	span                   *span          // in which its server shows what it answers; nil: it has a leader
	again                  wire.SessionID // that it asked for
	shown, given           []byte         // passwords: by the client, and to it
	last                   wire.Zxid      // that the client had seen when it connected
	welcome                *history.Frame
	asked                  []*ask
	replies                []reply
	rest                   []notice // behind the last reply

	next   int // reply to judge
	over   bool
	conn   *model.Conn // from its first reply on
	expect []expected  // fired since the last reply
}

// ask is a request.
type ask struct {
	wire.Request
	frame *history.Frame
	who   []model.Identity
	of    *dialogue
}

// authenticates reports whether the request is about an identity.
func (a *ask) authenticates() bool { return a.Op == wire.OpAuth || a.Op == wire.OpSASL }

// getsNoZxid reports whether the reply to the request says nothing of the server's state.
func (a *ask) getsNoZxid() bool { return a.authenticates() || !a.Op.Known() }

// reply is a packet that answers, with the events that came before it.
type reply struct {
	frame   *history.Frame
	ask     *ask
	xid     int32
	zxid    wire.Zxid
	notices []notice
}

// notice is an event that came.
type notice struct {
	frame *history.Frame
	wire.Notification
}

// expected is an event that the model fired.
type expected struct {
	model.Event
	zxid wire.Zxid // of the transaction; 0 if a request did
}

// listen makes dialogues of the frames, in the order in which they began.
func (c *court) listen() (all []*dialogue) {
	type key struct{ client, conn int }
	known := map[key]*dialogue{}
	for i := range c.evidence.Frames {
		f := &c.evidence.Frames[i]
		d := known[key{f.Client, f.Conn}]
		if d == nil {
			d = &dialogue{client: f.Client, number: f.Conn, server: f.Server}
			known[key{f.Client, f.Conn}] = d
			all = append(all, d)
		}
		if f.Way == history.Sent {
			d.sent(f, c.version)
		} else {
			c.got(d, f)
		}
	}
	for _, d := range all {
		if d.hello == nil && d.welcome != nil {
			c.Undecided(fmt.Sprintf("%s got a connect response from server %d at %s, but the history has no connect request", ClientName(d.client), d.server, d.welcome.At))
			return nil
		}
		d.identify(c)
	}
	return all
}

func (d *dialogue) sent(f *history.Frame, version wire.Version) {
	if d.hello == nil {
		if h, err := wire.DecodeConnectRequest(f.Bytes); err == nil {
			d.hello, d.last, d.wantsReadOnly, d.again, d.shown = f, h.LastZxidSeen, h.ReadOnly, h.Session, h.Password
			d.wanted = h.TimeoutMillis
		}
		return
	}
	r, err := version.DecodeRequest(f.Bytes)
	if err != nil { // a malformed body is refused like a null path
		r = wire.Request{Xid: r.Xid, Op: r.Op, Path: wire.NullString}
	}
	if !errors.Is(err, wire.ErrNoHeader) {
		d.asked = append(d.asked, &ask{Request: r, frame: f, of: d})
	}
}

func (c *court) got(d *dialogue, f *history.Frame) {
	if d.welcome == nil {
		if w, err := wire.DecodeConnectResponse(f.Bytes); err == nil {
			d.welcome, d.session, d.timeout, d.readOnly, d.given = f, w.Session, w.TimeoutMillis, w.ReadOnly, w.Password
		}
		return
	}
	h := wire.DecodeReplyHeader(wire.NewDecoder(f.Bytes))
	if h.Xid == wire.XidNotification {
		n, err := wire.DecodeNotification(f.Bytes)
		if err != nil || n.Zxid != -1 && !behaviors.Of(c.version).EventsHaveZxid || n.State != wire.StateSyncConnected {
			c.wrong(d, watchContract, "form", []uint64{f.Seq}, "it received a malformed notification: %x", f.Bytes)
		}
		d.rest = append(d.rest, notice{f, n})
		return
	}
	x := reply{frame: f, xid: h.Xid, zxid: h.Zxid, notices: d.rest}
	if n := len(d.replies); n < len(d.asked) {
		x.ask = d.asked[n]
	}
	d.rest = nil
	if x.ask != nil && x.ask.getsNoZxid() { // the notifications wait for a reply that has one
		x.notices, d.rest = nil, x.notices
	}
	d.replies = append(d.replies, x)
}

// connect adds the connection of a dialogue to a server of the model.
func (c *court) connect(v *model.Server, id int, d *dialogue) *model.Conn {
	conn := v.Connect(id, d.session, c.address(d.client))
	for _, x := range d.replies {
		if x.ask != nil && x.ask.Op == wire.OpSASL {
			_, rest, _ := strings.Cut(string(x.frame.Bytes), `nonce="`)
			conn.Nonce, _, _ = strings.Cut(rest, `"`)
			break
		}
	}
	return conn
}

// identify notes who the client was when it asked: a credential counts from when it is
// heard, and all are shown before anything else.
func (d *dialogue) identify(c *court) {
	scratch := model.NewServer(c.state.State)
	conn := c.connect(scratch, 0, d)
	for _, a := range d.asked {
		if a.authenticates() {
			scratch.Read(conn, a.Request)
		}
		a.who = conn.Who()
	}
}

// judgeXids judges that replies come in the order of requests, one for each.
func (c *court) judgeXids() {
	for _, d := range c.dialogues {
		for i := range d.replies {
			x := &d.replies[i]
			c.Examined(1)
			switch {
			case x.ask == nil || x.ask.frame.Seq > x.frame.Seq:
				c.wrong(d, replyOrder, "unasked", []uint64{x.frame.Seq}, "it received a reply with xid %d at %s, with no request outstanding", x.xid, x.frame.At)
			case x.xid != x.ask.Xid && (x.ask.Op != wire.OpPing || x.xid != wire.XidPing):
				c.wrong(d, replyOrder, "xid", []uint64{x.ask.frame.Seq, x.frame.Seq}, "it received a reply with xid %d at %s, but the reply to its %s with xid %d was next", x.xid, x.frame.At, x.ask.Op, x.ask.Xid)
			}
			if d.over {
				break
			}
		}
	}
}

// judgeMonotony judges that no session sees time go back, whatever the server.
func (c *court) judgeMonotony() {
	for _, d := range c.dialogues {
		if d.last > 0 && len(d.replies) > 0 {
			c.Threat(sessionMoved, 1)
		}
	}
	onConnection := map[*dialogue]wire.Zxid{}
	for _, h := range c.heard() {
		before := max(c.seen[h.d.session], h.d.last, onConnection[h.d])
		c.Examined(1)
		if h.x.zxid < before && !h.d.over {
			c.wrong(h.d, sessionMonotonic, "back", []uint64{h.x.frame.Seq}, "its %s returned at %s with zxid %s, but the session had already seen %s", h.x.ask.Op, h.x.frame.At, h.x.zxid, before)
		}
		onConnection[h.d] = max(before, h.x.zxid)
		// These replies show no state. A client that does not name their zxid in its next handshake has not seen it.
		if op := h.x.ask.Op; op != wire.OpPing && op != wire.OpSetWatches && op != wire.OpSetWatches2 {
			c.seen[h.d.session] = max(c.seen[h.d.session], h.d.last, h.x.zxid)
		}
	}
}
