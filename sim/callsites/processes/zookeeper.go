package processes

import (
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/wire"
)

// request is the header of a request to ZooKeeper.
type request struct {
	xid int32
	op  wire.OpCode
}

// written is a request that a guest has written to a socket.
type written struct {
	request
	site   callsites.Site
	unread recorded.UnreadRuntime // why it has no site
	ops    int                    // the length of the history before it
}

// requestsIn returns the numbered requests in a write, if that consists of whole frames.
func requestsIn(b []byte) (all []request) {
	const lengthSize, headerSize = 4, 8
	for len(b) > 0 {
		if len(b) < lengthSize+headerSize {
			return nil
		}
		size := int(binary.BigEndian.Uint32(b))
		if size < headerSize || size > len(b)-lengthSize {
			return nil
		}
		r := request{int32(binary.BigEndian.Uint32(b[4:])), wire.OpCode(int32(binary.BigEndian.Uint32(b[8:])))}
		if r.xid > 0 {
			all = append(all, r)
		}
		b = b[lengthSize+size:]
	}
	return all
}

// Sends takes the bytes that a thread is about to write to a socket.
func (p *Process) Sends(t Thread, b []byte) {
	if p.golang != nil {
		p.goSends(t, b)
		return
	}
	for _, r := range requestsIn(b) {
		w := written{request: r, ops: len(p.log.Ops)}
		p.visit(t, func() { w.site = p.libraries.writes(t.Thread, r) })
		w.unread = p.unread
		p.written = append(p.written, w)
	}
}

// placeRequests joins the writes with the history. A request that a fault delays is recorded later than it was written.
func (g *Guest) placeRequests() {
	if g.written == nil { // a tracker may have placed them
		return
	}
	type key struct {
		xid  int32
		name string
	}
	latest, rest := map[key]callsites.Site{}, g.written
	for i := range g.log.Ops {
		for ; len(rest) > 0 && rest[0].ops <= i; rest = rest[1:] {
			latest[key{rest[0].xid, rest[0].op.String()}] = rest[0].site
		}
		if op := &g.log.Ops[i]; op.Kind == history.Wire && op.Client == g.number {
			g.store.Place(op.Call, latest[key{op.Xid, op.Name}])
			delete(latest, key{op.Xid, op.Name})
		}
	}
}

// SiteOf returns the call site of a request that the guest has just written, or the runtime that could not be read for it.
func (g *Guest) SiteOf(xid int32, op wire.OpCode) (callsites.Site, recorded.UnreadRuntime) {
	for _, w := range slices.Backward(g.written) {
		if w.request == (request{xid, op}) {
			return w.site, w.unread
		}
	}
	return callsites.Site{}, recorded.UnreadRuntime{}
}
