package habits

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// One process may lose a habit that others keep, because its role has moved to them. But a standby polls or watches something.
// A process that does neither can never get work again, unless that arrives over another connection.

// inOneProcess ends the signature of a habit that such a process has lost.
const inOneProcess = outcome.Finer + "in one process"

// dormantOwner returns the last sighting of a habit in a dormant process, or nil, and for how long after the faults that process
// has sent no request.
func (t *Traffic) dormantOwner(h Habit, seen []sighting, recovery time.Duration) (*sighting, time.Duration) {
	if t.former || t.dialsOthers || slices.Contains([]Kind{Alive, Ephemeral, Watch, Release}, h.Kind) {
		return nil, 0
	}
	for _, own := range byProcess(seen) {
		last := &own[len(own)-1]
		if t.resumedBy(own, recovery) > 0 || !t.isIdle(*last) {
			continue
		}
		since := max(t.healed, last.to)
		for _, op := range t.index.Requests(last.process, 0, held.Endless) {
			if op.CallAt <= t.now && (held.IsAboutNode(op) || held.IsMulti(op)) {
				since = max(since, op.CallAt)
			}
		}
		if silence := t.now.Sub(since); silence > max(held.Reaction, 2*time.Duration(h.Gap)) {
			return last, silence
		}
	}
	return nil, 0
}

// isIdle reports whether the client of a sighting is alive, has no watch, and has not gained a role with that sighting or after it.
func (t *Traffic) isIdle(last sighting) bool {
	isAlive := false
	for _, c := range t.classes() {
		for _, s := range t.seen[c] {
			if s.process != last.process || !s.isHeld() {
				continue
			}
			if c.Kind == Watch || c.Kind == Ephemeral && s.from >= max(t.firstFault, last.from.Add(-held.Reaction)) {
				return false
			}
			isAlive = isAlive || c.Kind == Alive
		}
	}
	holds := func(h *held.Hold) bool { return h.Client == last.process && h.At <= t.now && t.now <= h.EndAt }
	watchesForGood := func(op *history.Op) bool { return op.Name == wire.OpAddWatch.String() }
	return isAlive && !slices.ContainsFunc(t.index.Holds(), holds) &&
		!slices.ContainsFunc(t.index.Requests(last.process, 0, held.Endless), watchesForGood)
}
