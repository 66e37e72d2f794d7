package races

import (
	"slices"

	"github.com/zoobreak/zoobreak/wire"
)

// Traits say how the requests of a client may be held.
type Traits struct {
	Spared bool // not at all; it is a rival all the same
	// Guest makes its pings wait behind a held request, as on a slow network. The next ping of a built-in client ends the hold.
	Guest bool
	// PingsPass is engine.Rules.PingsPassHolds.
	PingsPass bool
	// Server is set if the client is one of the user's servers. A quiet end does not stop it.
	Server int
}

// remembered bounds the lists of a client, and so the work for each request.
const remembered = 32

// client is what the gate knows of one.
type client struct {
	Traits
	number     int
	server     int // of its latest connection
	ephemerals []wire.Path

	last   *request   // that was answered
	reads  []*request // the latest read of each state
	rivals []*request // of other clients, answered since last
	recent []*request // its reads since its last write

	leadIn *leadIn // nil unless a quiet end delays its reads too
}

func remember(list []*request, r *request) []*request {
	return append(list[max(0, len(list)+1-remembered):], r)
}

// see is called for each answered request of any client.
func (c *client) see(r *request) {
	own := r.conn.client == c
	if r.touches.changes() {
		c.followEphemerals(r, own)
	}
	if !own {
		c.rivals = remember(c.rivals, r)
		return
	}
	c.last, c.rivals = r, nil
	c.followReads(r)
	if !r.touches.changes() {
		c.reads = remember(slices.DeleteFunc(c.reads, func(old *request) bool { return old.touches.overlaps(r.touches) }), r)
	}
}

func (c *client) followEphemerals(write *request, own bool) {
	for _, op := range write.operations() {
		switch {
		case op.Type == wire.OpDelete:
			c.ephemerals = slices.DeleteFunc(c.ephemerals, func(p wire.Path) bool { return p == op.Path })
		case own && op.Type == wire.OpCloseSession:
			c.ephemerals = nil
		case own && op.Flags&^wire.FlagSequential == wire.FlagEphemeral:
			c.ephemerals = append(c.ephemerals, op.Path)
		}
	}
}

// departure returns the footprint of the end of its session.
func (c *client) departure() (f footprint) {
	for _, node := range c.ephemerals {
		f = append(f, footprintOf(wire.OpDelete, node, 0)...)
	}
	return f
}

// outdatedRead returns its latest read that left no watch, and that a write makes stale, or nil.
func (c *client) outdatedRead(write footprint) *request {
	for _, r := range slices.Backward(c.reads) {
		if !r.setsWatch() && r.touches.conflicts(write) {
			return r
		}
	}
	return nil
}

// readBeforeWatch returns the client's last read without a watch of what a request watches, or nil.
func (c *client) readBeforeWatch(r *request) *request {
	i := slices.IndexFunc(c.reads, func(old *request) bool {
		return !old.setsWatch() && old.touches.overlaps(r.touches) && !old.footprint().changes() // no refused write
	})
	if i < 0 || !r.setsWatch() {
		return nil
	}
	return c.reads[i]
}

// mayRead reports whether it is likely to read what a write changes: it has read in that directory, or nothing yet.
func (c *client) mayRead(write footprint) bool {
	return len(c.reads) == 0 || slices.ContainsFunc(c.reads, func(r *request) bool {
		return r.touches.conflicts(write) || r.touches[0].node.Parent() == write[0].node.Parent()
	})
}
