package recipes

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// longestBackoff is the longest pause of a cleanup between two attempts.
const longestBackoff = time.Second

// checkTasksLeft checks the tasks of recipes that the program has given back. They can only be cleaning up, which waits for no
// other client.
func (c *calls) checkTasksLeft(op *history.Op) {
	c.Examined(1)
	span := c.d.Span(op)
	if gap := c.delayed.LongestGap(span.From, span.To); gap.Length() > longestBackoff+c.d.Call() {
		c.Find(TaskLeftRule, "task outlives its recipe", outcome.Bug, []uint64{op.Call},
			"%s had released or closed its recipes at %s, but at %s not all of these tasks had ended: %s", checkers.ClientName(op.Client), op.CallAt, gap.To, op.Text)
	}
}

// A client polls if it gets the same answer this often within pollTime. Programs that poll on purpose pause for at least 40 ms,
// and recipes repeat only requests that failed.
const (
	mostRepeats = 100
	pollTime    = 2 * time.Second
)

// checkPolling finds a recipe that asks again and again while nothing changes, instead of waiting for a watch.
func (c *calls) checkPolling() {
	type question struct {
		client int
		name   string
		path   wire.Path
	}
	type streak struct {
		first *history.Op
		count int
	}
	streaks := map[question]streak{}
	for i := range c.e.Ops {
		op := &c.e.Ops[i]
		if op.Kind != history.Call || op.Zxid == 0 {
			continue
		}
		c.Examined(1)
		q := question{op.Client, op.Name, op.Path}
		s := streaks[q]
		if s.first == nil || s.first.Zxid != op.Zxid || op.CallAt.Sub(s.first.CallAt) > pollTime {
			s = streak{first: op}
		}
		s.count++
		if streaks[q] = s; s.count == mostRepeats && !c.unsteady.Touches(s.first.CallAt.Add(-longestBackoff), op.CallAt) {
			c.Find(PollingRule, op.Name, outcome.Bug, []uint64{s.first.Call, op.Call},
				"%s made %d requests %s of %q between %s and %s, and nothing had changed", checkers.ClientName(op.Client), s.count, op.Name, op.Path, s.first.CallAt, op.CallAt)
			return
		}
	}
}

// injected returns when requests of recipes were delayed or made to fail. Each failure costs its recipe a pause.
func injected(l *history.Log) (all held.Times) {
	for i := range l.Ops {
		if op := &l.Ops[i]; op.Source == history.FromClient && op.Name == history.RequestFailed {
			all = append(all, held.Interval{From: op.CallAt, To: op.CallAt.Add(op.Limit())})
		}
	}
	return held.Union(all)
}

// refusedDuring reports whether the service refused a request of an operation's client before the operation ended.
func refusedDuring(l *history.Log, op *history.Op, end clock.Instant) bool {
	for i := range l.Ops {
		if x := &l.Ops[i]; x.Source == history.FromClient && x.Code == wire.NoAuth && x.Client == op.Client && op.CallAt <= x.CallAt && x.CallAt <= end {
			return true
		}
	}
	return false
}
