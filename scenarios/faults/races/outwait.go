package races

import "time"

// This is what stored plans do in place of a chase, if their pings pass a hold: a single request waits for the end of the load.

// mayOutwait reports whether the watch of a hold comes too late for a change, and the run wants to keep the rivals.
func (g *Gate) mayOutwait(h *hold) bool {
	return !h.conn.bounded() && h.missesChange() && g.kernel.Now().Sub(h.began) < longestLoad && g.world.NeedsRivals()
}

// outwait releases the request once no rival has conflicted with it for the time of its clause.
func (g *Gate) outwait(h *hold) {
	h.outwaits = true
	if left := h.lastConflict.Add(time.Duration(h.entry.Clause.For)).Sub(g.kernel.Now()); left > 0 {
		g.schedule(h, left)
		return
	}
	g.End()
}
