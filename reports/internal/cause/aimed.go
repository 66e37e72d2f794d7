package cause

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

// fewFaults is how many may have fired for each to count as a cause. Such a plan is usually shrunk, and so needs them all.
const fewFaults = 3

// aimedLosses returns the requests that such faults were aimed at, and left without a reply or delayed. In a stall their process is
// a suspect even if the evidence is only that of another, which waits for it.
func (c *chooser) aimedLosses() (all []Lead) {
	faults := c.index.Faults()
	if len(faults) > fewFaults {
		return nil
	}
	for _, f := range faults {
		switch op, race := c.lostBy(f), c.raceOf(f.On); {
		case len(race) > 0:
			if delayed := c.requestAt(f.On.Hosts.Race.Held.Position); delayed != nil && !c.racesElsewhere(f.On) {
				all = append(all, c.leadTo(Raced, delayed))
			}
		case op == nil:
		case c.isMadeUpFor(op): // something else has gone wrong in that process, such as a watch of its connection
			all = append(all, c.leadTo(Repeated, op))
		default:
			all = append(all, c.leadTo(Lost, op))
		}
	}
	return all
}

// raceOf returns the positions of the three requests of a fault during which a rival acted, or nil.
func (c *chooser) raceOf(f *history.Fact) []uint64 {
	if f.Kind != history.FaultOn || f.Seq > c.Until || f.Hosts == nil || f.Hosts.Race == nil || f.Hosts.Race.Rival.Op == "" {
		return nil
	}
	return []uint64{f.Hosts.Race.Previous.Position, f.Hosts.Race.Held.Position, f.Hosts.Race.Rival.Position}
}

// racesElsewhere reports whether the subject has nodes, and the rival in a race acted on none of them. Such a race says nothing
// about the subject.
func (c *chooser) racesElsewhere(f *history.Fact) bool {
	return c.Subject != "" && len(c.tree.itemNodes) > 0 && !c.tree.holdsItem(f.Hosts.Race.Rival.Path)
}

// holdsOfSubject returns Cause.Holds.
func (c *chooser) holdsOfSubject() (all []*history.Fact) {
	for _, f := range c.index.Faults() {
		if h := f.On.Hosts; f.On.Seq <= c.Until && h != nil && h.Race != nil && c.racesElsewhere(f.On) && c.tree.holdsItem(h.Race.Held.Path) {
			all = append(all, f.On)
		}
	}
	return all[max(0, len(all)-fewFaults):]
}

// requestAt returns the request of a program that was sent at a position before the violation, or nil.
func (c *chooser) requestAt(position uint64) *history.Op {
	i := slices.IndexFunc(c.index.Ops, func(op history.Op) bool { return op.Call == position && op.Client != 0 })
	if i < 0 || position > c.Until {
		return nil
	}
	return &c.index.Ops[i]
}

// addAimed adds the requests that faults have lost, those about the subject that they have delayed, the three of the last race, and
// the stop of the rivals.
func (c *chooser) addAimed() {
	for _, l := range c.aimedLosses() {
		if l.Sign != Raced {
			c.add(Event{Op: l.Request}, 0)
		}
	}
	for _, f := range c.holdsOfSubject() {
		if op := c.requestAt(f.Hosts.Race.Held.Position); op != nil {
			c.add(Event{Op: op}, 0).Needed = true
		}
	}
	var last []uint64
	for i := range c.index.Facts {
		f := &c.index.Facts[i]
		if f.Kind == factkind.RivalsStopped && f.Seq <= c.Until {
			c.add(Event{Fact: f}, 3)
		}
		if race := c.raceOf(f); race != nil && !c.racesElsewhere(f) {
			last = race
		}
	}
	for _, position := range last {
		if op := c.requestAt(position); op != nil {
			c.add(Event{Op: op}, 1)
		}
	}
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
