package simnet

import (
	"fmt"

	"github.com/zoobreak/zoobreak/clock/kernel"
)

// Describe implements kernel.Describer.
func (n *Net) Describe(kind int32, arg uint64) string {
	if kind == datagramArrives {
		return n.describeDatagram(n.flights[arg])
	}
	e := &n.slots[arg>>1].ends[arg&1]
	what := map[int32]string{
		aborted: "is reset", abandoned: "is given up: the peer does not read", readable: "is read again",
		writable: "has room again", overdue: "may have waited too long for an answer",
		expired: "is given up: the peer does not answer", retransmitted: "may get a retransmission from its peer",
	}[kind]
	if kind != arrive {
		return fmt.Sprintf("%s conn %d %s", e.host.name, e.id, what)
	}
	return n.describeArrival(e)
}

// Locate implements kernel.Locator. Only a segment that is really delivered has a site.
func (n *Net) Locate(kind int32, arg uint64) kernel.Site {
	if kind == datagramArrives {
		if f := n.flights[arg]; n.obstacle(f) == "" {
			return kernel.Site{From: f.from.name, To: f.to.name, Sent: f.sent, Bytes: len(f.Data)}
		}
		return kernel.Site{}
	}
	e := &n.slots[arg>>1].ends[arg&1]
	if kind != arrive || e.due != n.k.Now() || len(e.peer.out.blocks) > 0 || !e.host.powered {
		return kernel.Site{}
	}
	s := e.in.at(e.waiting)
	site := kernel.Site{From: e.peer.host.name, To: e.host.name, Sent: s.left}
	if s.flag == bytes {
		site.Bytes = len(s.data)
	}
	return site
}

// describeArrival also says when what arrives was sent: so a reader of the trace knows what its sender
// had seen by then.
func (n *Net) describeArrival(e *end) string {
	from, to := e.peer.host.name, e.host.name
	if e.due != n.k.Now() {
		return fmt.Sprintf("%s -> %s nothing: it was lost, or is due at another time", from, to)
	}
	s := e.in.at(e.waiting)
	what := flagNames[s.flag]
	if s.flag == bytes {
		what = fmt.Sprintf("%d bytes", len(s.data))
	}
	line := fmt.Sprintf("%s -> %s conn %d: %s", from, to, e.id, what)
	if s.flag == syn {
		line = fmt.Sprintf("%s dials %s", from, e.peer.addr)
	}
	switch {
	case len(e.peer.out.blocks) > 0:
		return line + ", held back: link blocked"
	case !e.host.powered:
		return line + ", held back: no power"
	}
	return fmt.Sprintf("%s, sent at %s", line, s.left)
}
