package lostreply

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// Connection follows one connection from its first byte. It ignores any other protocol.
type Connection struct {
	watcher  *Watcher
	callerOf func(xid int32, op wire.OpCode) Caller

	out, in  wire.Framer
	unframed int // the bytes in in that are in no whole frame yet
	ignored  bool

	greeted, welcomed bool // the two halves of the handshake
	session           wire.SessionID
	pending           []write
}

// write is a request that changes the tree.
type write struct {
	Caller
	session wire.SessionID
	xid     int32
	op      wire.OpCode
	path    wire.Path // of a multi, that of its first change
}

// maxFrame allows for a test that has raised jute.maxbuffer.
const maxFrame = 16 * wire.MaxFrame

// Connection begins one. CallerOf is asked about a request at the moment at which it is sent.
func (w *Watcher) Connection(callerOf func(xid int32, op wire.OpCode) Caller) *Connection {
	return &Connection{watcher: w, callerOf: callerOf, out: wire.Framer{Max: maxFrame}, in: wire.Framer{Max: maxFrame}}
}

// Sent takes what the client has written.
func (c *Connection) Sent(b []byte) {
	if !c.ignored {
		c.out.Feed(b)
	}
	for frame, ok := c.next(&c.out); ok; frame, ok = c.next(&c.out) {
		if c.greeted {
			c.request(frame)
		} else {
			c.greet(frame)
		}
	}
}

// Received returns how many bytes precede the reply that is lost, or else the length of b.
func (c *Connection) Received(b []byte) int {
	const lengthSize = 4
	if c.ignored || !c.greeted { // ZooKeeper never speaks first
		c.ignored = true
		return len(b)
	}
	c.in.Feed(b)
	c.unframed += len(b)
	for frame, ok := c.next(&c.in); ok; frame, ok = c.next(&c.in) {
		if !c.welcomed {
			c.welcome(frame)
		} else if c.loses(frame) {
			return max(0, len(b)-c.unframed)
		}
		c.unframed -= lengthSize + len(frame)
	}
	return len(b)
}

func (c *Connection) next(f *wire.Framer) (frame []byte, ok bool) {
	if c.ignored {
		return nil, false
	}
	frame, ok, err := f.Next()
	c.ignored = err != nil
	return frame, ok
}

func (c *Connection) greet(frame []byte) {
	const fixedSize = 29 // with the flag for read-only servers
	r, err := wire.DecodeConnectRequest(frame)
	c.greeted, c.session = true, r.Session
	c.ignored = err != nil || r.Protocol != 0 || len(frame) > fixedSize+len(r.Password)
}

func (c *Connection) welcome(frame []byte) {
	r, err := wire.DecodeConnectResponse(frame)
	if err != nil {
		c.ignored = true
		return
	}
	c.watcher.reconnected(c.session, r.TimeoutMillis > 0)
	c.welcomed, c.session = true, r.Session
}

// operations names the requests that change the tree. All kinds of create have one name, so that a plan outlasts an upgrade
// of the client.
var operations = map[wire.OpCode]string{
	wire.OpCreate: "create", wire.OpCreate2: "create", wire.OpCreateContainer: "create", wire.OpCreateTTL: "create",
	wire.OpDelete: "delete", wire.OpSetData: "setData", wire.OpSetACL: "setACL", wire.OpMulti: "multi",
}

func (c *Connection) request(frame []byte) {
	var r wire.Request
	if r.Decode(frame) != nil || operations[r.Op] == "" {
		return
	}
	if r.Op == wire.OpMulti {
		i := slices.IndexFunc(r.Ops, func(op wire.Op) bool { return operations[op.Type] != "" })
		if i < 0 {
			return
		}
		r.Path = r.Ops[i].Path
	}
	c.pending = append(c.pending, write{Caller: c.callerOf(r.Xid, r.Op), xid: r.Xid, op: r.Op, path: r.Path})
}

// loses reports whether a frame is the reply that the plan loses.
func (c *Connection) loses(frame []byte) bool {
	xid := wire.DecodeReplyHeader(wire.NewDecoder(frame)).Xid
	i := slices.IndexFunc(c.pending, func(x write) bool { return x.xid == xid })
	if i < 0 {
		return false
	}
	x := c.pending[i]
	x.session, c.pending = c.session, slices.Delete(c.pending, i, i+1)
	var r wire.Reply
	if r.Decode(frame, x.op) != nil {
		return false
	}
	// A reset also loses the replies to all later requests.
	hitsSpared := slices.ContainsFunc(c.pending, func(later write) bool { return len(later.tested()) == 0 })
	return c.watcher.answered(x, x.result(&r), hitsSpared)
}

func (x write) result(r *wire.Reply) *recorded.Write {
	result := &recorded.Write{Operation: operations[x.op], Path: string(cmp.Or(r.Path, x.path)), Lines: slices.Concat(x.Library, x.Lines)}
	code := r.Err
	for _, part := range r.Results {
		code = cmp.Or(code, part.Err)
	}
	if code != wire.OK {
		result.Refusal = code.String()
	}
	return result
}
