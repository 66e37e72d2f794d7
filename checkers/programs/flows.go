package programs

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// A flow is a declared barrier or queue. A program is blamed only for what it could have done: no barrier has to open without
// its parties, and no queue has to drain without a consumer.

func (m *moment) horizon() clock.Instant {
	if m.calm == clock.Never {
		return clock.Never
	}
	return m.calm.Add(held.FlowHorizon)
}

// flowsUndecided reports whether a barrier or a queue may have stalled, and it is too early to say.
func (m *moment) flowsUndecided(patience time.Duration) bool {
	stalls := slices.Concat(m.closedBarriers(), m.awaitedItems())
	decided := slices.ContainsFunc(stalls, func(s stall) bool { return m.lasted(s, patience) })
	return !decided && (len(stalls) > 0 || m.now < m.horizon())
}

// flowsAwaited returns the index of the fact at which the run stopped waiting for its flows, or -1.
func (x *run) flowsAwaited() int {
	return slices.IndexFunc(x.Facts, func(f history.Fact) bool { return f.Kind == factkind.FlowsAwaited && f.Guest != nil && x.Healed != nil })
}

// withdraws reports whether a fact ends the part of its client in the named flow.
func withdraws(f *history.Fact, name wire.Path) bool {
	return f.Kind == history.Returned || f.Kind == history.Retracted && string(f.Path) == path.Clean("/"+string(name))
}
