package simnet

import (
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
)

// WriteHooks lets connections break inside a write, or delays writes. Each function may be nil.
type WriteHooks struct {
	// BreakAt is called for each write of at least two bytes that can reach its peer. If it returns a number from 1 to size-1,
	// only so many bytes arrive, and then the connection is reset. If it returns 0, the write goes on as usual.
	BreakAt func(from, to *Host, size int) int
	// Partial is called when Reset or Kill happens to let only the first bytes of a write arrive.
	Partial func(from, to *Host, arrived, size int)
	// Intercept returns what takes the writes of a new connection between two hosts, or nil.
	Intercept func(from, to string, port net.Port, send func(fromDialer bool, b []byte) bool) interceptor
}

// breaksInside reports whether the connection has broken inside a write of e.
func (n *Net) breaksInside(e *end, b []byte) bool {
	if n.BreakAt == nil || len(b) < 2 || !e.reachesPeer() {
		return false
	}
	at := n.BreakAt(e.host, e.peer.host, len(b))
	if at == 0 {
		return false
	}
	n.transmit(e, segment{data: b[:at:at], hash: rng.HashBytes(b[:at])})
	e.c.path = broken
	n.at(e.last+1, aborted, e.peer)
	n.breakOff(e, aborted)
	return true
}

func (e *end) reachesPeer() bool {
	return e.c.path == whole && e.peer.state != gone && e.peer.heldBy == nil && len(e.out.blocks) == 0
}

// notePartial is called when a segment for e is lost, except for its first bytes, and all before it arrive.
func (n *Net) notePartial(e *end, s segment, kept int) {
	arrived := int(s.offset) + kept
	if n.Partial != nil && arrived > 0 {
		n.Partial(e.peer.host, e.host, arrived, int(s.writeSize))
	}
}
