package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// abandonedSession finds a session that a program replaced after a disconnect and never closed. Such a leak grows by one
// per fault, so it makes no pile in a short run. It returns the last request of that session, and the handshake of its successor.
//
// Many clients cannot be closed, so an open session alone proves nothing. This one reconnected by itself and was never used
// again, while a newer one took over its requests and was closed properly.
func (x *run) abandonedSession(open *history.Fact, c *held.Census) (old, successor *history.Op) {
	g := x.Process(open.Client)
	if !open.Guest.ZooKeeper || g.Returned == nil {
		return nil, nil
	}
	requests := x.SentBy(g, c.Seq)
	for _, resumed := range requests {
		if !held.IsHandshake(resumed) || resumed.Status != history.OK || resumed.Detail == nil || resumed.Detail.HeardAt <= g.Returned.At {
			continue
		}
		used := held.Last(requests, func(op *history.Op) bool {
			return op.Session == resumed.Session && !held.IsHandshake(op) && !held.IsAuth(op)
		})
		if used != nil && used.Call < resumed.Call && !held.IsClose(used) {
			if hello := takenOverBy(used, requests); hello != nil {
				return used, hello
			}
		}
	}
	return nil, nil
}

// takenOverBy returns the handshake of a session that began after a request, repeated it, and was closed. It returns nil if a
// session was closed before the request: such a program opens sessions for single tasks.
func takenOverBy(used *history.Op, requests []*history.Op) *history.Op {
	bye := held.Last(requests, held.IsClose)
	if bye == nil || slices.ContainsFunc(requests, func(op *history.Op) bool { return held.IsClose(op) && op.Call < used.Call }) {
		return nil
	}
	hello := requests[slices.IndexFunc(requests, func(op *history.Op) bool { return op.Session == bye.Session })]
	repeats := func(op *history.Op) bool {
		return op.Session == bye.Session && op.Name == used.Name && op.Path == used.Path && op.Watches == used.Watches
	}
	if hello.Call < used.Call || !slices.ContainsFunc(requests, repeats) {
		return nil
	}
	return hello
}
