package races

import "time"

// A condition or a deadline may need any process, so it cannot be judged once the rivals are stopped. But the load of such a
// test usually ends by itself. So a quiet end first holds its request until the conflicting writes have ceased.

// longestLoad is how long it waits for that. Then it stops the rivals after all.
const longestLoad = 30 * time.Second

// mayOutwait reports whether the watch of a hold comes too late for a change, and the run wants to keep the rivals.
func (g *Gate) mayOutwait(h *hold) bool {
	late := h.setsWatch() && h.overtaken && h.outdated != nil
	return late && g.kernel.Now().Sub(h.began) < longestLoad && g.world.NeedsRivals()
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
