package races

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/wire"
)

// A request is unguarded if it may act on an earlier read, and ZooKeeper would not tell its client that the read is stale: it is
// a write that does not check the version of what was read, or a watch that is set only now. Few classes of a program have such
// requests, so a run has the time to hold them for long.

// recentReads is how many of its last reads may lead a client to write another node.
const recentReads = 4

// followReads sees an answered request of the client.
func (c *client) followReads(r *request) {
	if !r.touches.changes() {
		c.recent = append(c.recent[max(0, len(c.recent)+1-recentReads):], r)
		return
	}
	c.recent = nil
	for _, read := range c.reads {
		read.acted = read.acted || read.touches.conflicts(r.touches)
	}
}

// markUnguarded gives an unguarded request its reads and its selectors.
func (g *Gate) markUnguarded(r *request) {
	r.reliesOn = r.conn.client.unguardedReads(r)
	if len(r.reliesOn) == 0 {
		return
	}
	if !slices.Contains(g.unguarded, r.class) {
		g.unguarded = append(g.unguarded, r.class)
	}
	number := caveats.Numbered(1 + slices.Index(g.unguarded, r.class))
	r.selectors = append(r.selectors, caveats.Unguarded(number), caveats.Unguarded(r.class.Name))
}

// Unguarded returns the names of the classes that have had an unguarded request, in the order of their numbers.
func (g *Gate) Unguarded() (names []string) {
	for _, c := range g.unguarded {
		names = append(names, c.Name)
	}
	return names
}

func (c *client) unguardedReads(r *request) (reads []*request) {
	if r.unwatched != nil {
		return []*request{r.unwatched}
	}
	for _, read := range c.reads {
		recent := slices.Contains(c.recent, read) && !read.setsWatch()
		if r.touches.changes() && r.mayActOn(read, recent) && !r.checks(read) || recent && r.watchesChildOf(read) {
			reads = append(reads, read)
		}
	}
	return reads
}

// mayActOn reports whether a write may depend on a read. One that changes what was read may come any time later.
func (r *request) mayActOn(read *request, recent bool) bool {
	if read.touches.conflicts(r.touches) {
		return !read.acted
	}
	// Libraries make sure of a node's ancestors before they write it.
	ofAncestor := strings.HasPrefix(string(r.touches[0].node), strings.TrimSuffix(string(read.touches[0].node), "/")+"/")
	prepares := ofAncestor && read.Op == wire.OpExists || read.footprint().changes()
	return recent && !prepares
}

// checks reports whether a write fails if the node that was read has changed. Nothing checks the names of children.
func (r *request) checks(read *request) bool {
	seen := read.touches[0]
	return seen.aspect == content && slices.ContainsFunc(r.operations(), func(op wire.Op) bool {
		versioned := slices.Contains([]wire.OpCode{wire.OpSetData, wire.OpSetACL, wire.OpDelete, wire.OpCheck}, op.Type)
		return op.Path == seen.node && (!versioned || op.Version >= 0) // a create fails if the node exists
	})
}

func (r *request) watchesChildOf(list *request) bool {
	seen := list.touches[0]
	return r.setsWatch() && len(r.touches) > 0 && seen.aspect == children && seen.node == r.touches[0].node.Parent()
}

func aimsAtUnguarded(c fault.Clause) bool {
	return c.Kind == fault.Hold && strings.HasPrefix(c.Request, caveats.Unguarded(""))
}

func (h *hold) isUnguarded() bool { return aimsAtUnguarded(h.entry.Clause) }

// selectorByName returns what takes the place of the numbered selector of a clause.
func selectorByName(c fault.Clause, class *caveats.Class) string {
	if aimsAtUnguarded(c) {
		return caveats.Unguarded(class.Name)
	}
	return class.Name
}

// seeStaleRead takes a rival's write to what the held request relies on for the race. A watch needs a change that it would report.
func (h *hold) seeStaleRead(log *history.Log, did footprint, rival recorded.Request) {
	if h.overtaken || h.setsWatch() && !did.conflicts(h.touches) {
		return
	}
	for _, read := range slices.Backward(h.reliesOn) {
		if a, found := did.conflict(read.touches); found {
			h.overtaken, h.outdated, h.race.Previous = true, read, read.record(log)
			h.blame(rival, a)
			return
		}
	}
}
