package programs

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/held"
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
	stalls := slices.Concat(m.closedBarriers(), m.unprocessedItems(m.replayItems()))
	decided := slices.ContainsFunc(stalls, func(s stall) bool { return m.lasted(s, patience) })
	return !decided && (len(stalls) > 0 || m.now < m.horizon())
}

// checkFlowStalls reports the stalls that had lasted long enough when the run stopped waiting for them.
func (x *run) checkFlowStalls(r *checkers.Result, stalls func(*moment) []stall) {
	i := slices.IndexFunc(x.Facts, func(f history.Fact) bool { return f.Kind == factkind.FlowsAwaited && f.Guest != nil })
	if i < 0 || x.Healed == nil || x.Facts[i].At.Sub(x.Healed.At) < x.Facts[i].Guest.Patience {
		return
	}
	end := &x.Facts[i]
	atMoment(x.before(i), end.At, func(m *moment) {
		for _, s := range stalls(m) {
			if m.lasted(s, end.Guest.Patience) {
				r.FindWithCause(s.cause, s.rule, s.shape, outcome.Bug, append(s.evidence, end.Seq),
					"at %s, after %s without faults, %s", end.At, end.At.Sub(x.Healed.At), s.text)
			}
		}
	})
}

// hasLingeringNode reports whether a program has returned and still owns a node. One in the simulator's process keeps its
// session unless it closes its client, as no real one would, and others may rightly wait for that node.
func (m *moment) hasLingeringNode() bool {
	return slices.ContainsFunc(m.Nodes(), func(n *held.Node) bool {
		return n.Exists() && m.IsCurrent(n) && m.Process(n.Client).Returned != nil
	})
}

// withdraws reports whether a fact ends the part of its client in the named flow.
func withdraws(f *history.Fact, name wire.Path) bool {
	return f.Kind == history.Returned || f.Kind == history.Retracted && string(f.Path) == path.Clean("/"+string(name))
}
