package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// CrashPoints counts the crash points that the guest on one machine reaches. Guests call it from their
// own goroutines, one at a time and while the kernel waits, so that a point at which no fault begins
// changes nothing in the run.
type CrashPoints struct {
	world *World
	of    fault.End
}

// CrashPointsOf returns the counter for the guest on a server's or a client's machine.
func (w *World) CrashPointsOf(m *Machine) CrashPoints {
	if m.serverID > 0 {
		return CrashPoints{w, fault.End{Kind: "server", Index: m.serverID}}
	}
	return CrashPoints{w, fault.End{Kind: "client", Index: slices.Index(w.clients, m) + 1}}
}

// tallied is one kind of crash point on one server.
type tallied struct {
	server int
	event  string
}

// TallyCrashPoints makes the world count all crash points of servers until the faults are over, for a sweep.
func (w *World) TallyCrashPoints() { w.tally = map[tallied]int{} }

// Tally returns how often a server has reached a crash point since TallyCrashPoints.
func (w *World) Tally(server int, event string) int { return w.tally[tallied{server, event}] }

func (c CrashPoints) tallies(event string) bool {
	return c.world.tally != nil && c.of.Kind == "server" && !c.world.healed && fault.Clause{On: event}.AtCrashPoint()
}

// Awaited reports whether the event is being counted on this machine.
func (c CrashPoints) Awaited(event string, now clock.Instant) bool {
	return c.tallies(event) || c.world.countsTriggers(c.of) || slices.ContainsFunc(c.world.waiting.on[event], func(i int) bool { return c.counts(i, now) })
}

func (c CrashPoints) counts(i int, now clock.Instant) bool {
	w, e := c.world, c.world.ledger[i]
	if c.of.Kind == "client" && (c.of.Index == 0 || !e.Clause.AtCrashPoint()) {
		return false
	}
	if now == clock.Never { // the guest asks whether the event will ever count
		now = w.due(e.Clause)
	}
	return e.Seen < e.Clause.Nth && w.listens(e.Clause, now) && w.concerns(e.Clause, c.of)
}

// Reach counts an event. If faults are due, it returns a function for the driver, which begins them and
// calls release when the goroutine may go on.
func (c CrashPoints) Reach(event string, now clock.Instant) (begin func(release func())) {
	w, due := c.world, []int(nil)
	if c.tallies(event) {
		w.tally[tallied{c.of.Index, event}]++
	}
	if w.countsTriggers(c.of) {
		w.countTrigger(event, c.of, now)
	}
	for _, i := range w.waiting.on[event] {
		if e := w.ledger[i]; c.counts(i, now) {
			if e.Seen++; e.Seen == e.Clause.Nth {
				due = append(due, i)
			}
		}
	}
	if due == nil {
		return nil
	}
	return func(release func()) {
		g := &heldGoroutine{holders: len(due), release: release}
		for _, i := range due {
			w.waiting.who[i], w.waiting.held[i] = c.of, g
			w.Kernel.At(w.Kernel.Now(), w.actor, faultBegins, uint64(i))
		}
	}
}

// heldGoroutine waits at a crash point: until each fault that is due there has begun, and each stall has ended.
type heldGoroutine struct {
	holders int
	release func()
}

// letGo ends one hold. A nil goroutine is that of a clause without a crash point.
func (g *heldGoroutine) letGo() {
	if g == nil {
		return
	}
	if g.holders--; g.holders == 0 {
		g.release()
	}
}

// stall holds back a stage of a built-in server, or the goroutine of a guest that reached a crash point.
func (w *World) stall(o order) (lift func(), ok bool) {
	if o.Stage != fault.Goroutine {
		return eachProcess((*Process).stallFor)(w, o)
	}
	if o.held == nil || !slices.Contains(o.on, w.ends(o.it)[0]) {
		return nil, false
	}
	o.held.holders++
	*o.mattered++
	return o.held.letGo, true
}
