package simserver

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/sim"
)

// deadLinkTime is how long servers may take to replace an election link that was dropped silently: two pauses between votes.
const deadLinkTime = 4 * time.Second

// Run is the part of the built-in servers in the phases of one run.
type Run struct {
	World  *sim.World
	Check  func(f func()) error // calls f, and returns the assertion that fails in it
	Audits *Audits              // nil: the servers are not audited
	// HalfOpen says that the plan has such a fault, and MustJoin that nothing in it may rightly keep a server from joining a leader.
	HalfOpen, MustJoin bool
}

// Healed ends the illegal messages.
func (r Run) Healed() {
	if r.Audits != nil {
		r.Audits.Illegal.End()
	}
}

// ExtraSettle waits for a server that has not joined a leader yet, in a run with a halfopen fault. An election link is idle
// until it is needed, so it may be found dead only after the two failed attempts to join a leader for which Settle allows.
// Without audits, a run in which a server may rightly never join keeps its length, which saved plans rely on.
func (r Run) ExtraSettle() time.Duration {
	late := func(process *sim.Process) bool {
		switch s := process.Server().(type) {
		case *Audited:
			return !s.Serving()
		case interface{ Serving() bool }:
			return !s.Serving() && r.MustJoin
		}
		return false
	}
	if slices.ContainsFunc(r.World.Servers(), late) && r.HalfOpen {
		return deadLinkTime
	}
	return 0
}

// Settled audits the servers that are running at the end.
func (r Run) Settled() error {
	if r.Audits == nil {
		return nil
	}
	return r.Check(func() {
		var running []*Audited
		for _, p := range r.World.Servers() {
			if a, ok := p.Server().(*Audited); ok {
				running = append(running, a)
			}
		}
		r.Audits.AtEnd(running)
	})
}
