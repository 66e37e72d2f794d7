package cause

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// fewFaults is how many may have fired for each to count as a cause. Such a plan is usually shrunk, and so needs them all.
const fewFaults = 3

// addAimedLosses adds the requests that such faults were aimed at, and left without a reply. In a stall their process is a
// suspect even if the evidence is only that of another, which waits for it.
func (c *chooser) addAimedLosses() {
	faults := c.index.Faults()
	if len(faults) > fewFaults {
		return
	}
	for _, f := range faults {
		op := c.lostBy(f)
		if op == nil {
			continue
		}
		c.add(Event{Op: op}, 0)
		switch {
		case c.Stalled && c.isMadeUpFor(op): // something else has gone wrong in that process, such as a watch of its connection
			c.blame(op.Client)
			c.retried = op
		case c.Stalled:
			c.suspectFirst(op)
		}
	}
}

// blame ranks a process before those of the evidence, unless it is one of them.
func (c *chooser) blame(process int) {
	if rank, known := c.involved[process]; known && rank == 0 {
		return
	}
	for _, other := range slices.Sorted(maps.Keys(c.involved)) {
		c.involved[other] = max(c.involved[other], 1)
	}
	c.involved[process] = 0
}

// lostBy returns the request that a fault has lost, or whose reply it has lost, or nil.
func (c *chooser) lostBy(f held.Fault) *history.Op {
	aim := f.On.Fault
	if aim.Request == "" || !f.Is("reset") || f.On.Seq > c.Until {
		return nil
	}
	var pending []*history.Op
	for i := range c.index.Ops {
		op := &c.index.Ops[i]
		open := op.Call < f.On.Seq && (op.Return == 0 || op.Return > f.On.Seq)
		if open && op.Kind == history.Wire && op.Status == history.Unknown && f.Hits(op.Client) {
			pending = append(pending, op)
		}
	}
	if aim.On == "request" { // otherwise it is the oldest, because replies come in order
		pending = slices.DeleteFunc(pending, func(op *history.Op) bool { return op.CallAt != f.On.At })
	}
	if len(pending) == 0 || aim.On == "reply" {
		return nil
	}
	return pending[0]
}
