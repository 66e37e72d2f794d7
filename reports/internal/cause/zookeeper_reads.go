package cause

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds the reads whose result a program still relies on, although it has changed.

// staleReads returns the last read from each call site of a process, if the process has missed a change of its result.
func (c *chooser) staleReads(process int) (all []Lead) {
	seen := map[readPlace]bool{}
	for _, op := range slices.Backward(c.sent[process]) {
		place := c.placeOf(op)
		if seen[place] || !isRead(op) || !held.IsAnswered(op) || !c.runsOn(op) {
			continue
		}
		seen[place] = true
		missed := c.missedBy(op)
		if missed == nil {
			continue
		}
		watch := cmp.Or(held.First(c.index.Watches(), func(w *held.Watch) bool { return w.Set == op }), &held.Watch{})
		l := c.leadTo(c.signOfRead(op, watch, missed), op)
		l.Change, l.Event = missed, watch.Fired
		if l.Sign == WatchLost {
			l.Session = c.index.Session(op.Session)
		}
		if l.Sign != 0 {
			all = append(all, l)
		}
	}
	return all
}

// readPlace identifies the reads that replace each other: those from one call site, or else those of one directory, since a waiter
// in a line watches another node each time.
type readPlace struct {
	site recorded.StackID
	name string
	dir  wire.Path
}

func (c *chooser) placeOf(op *history.Op) readPlace {
	place := readPlace{site: c.goroutines.SiteOf(op.Call), name: op.Name, dir: op.Path}
	if !isListing(op) && parent(op.Path) != "/" {
		place.dir = parent(op.Path)
	}
	place.dir = wire.Path(shape(string(place.dir)))
	return place
}

// missedBy returns the first change of a read's result by another thread, unless its process has seen that since. A handler that
// changes the node may read it too, so only the reads of the same thread count, and those with a watch.
func (c *chooser) missedBy(read *history.Op) *history.Fact {
	g := c.goroutines
	isOwn := func(op *history.Op) bool {
		return op.Client == read.Client && !g.differ(g.SiteOf(read.Call), g.SiteOf(op.Call))
	}
	for _, x := range c.tree.changes {
		if x.Zxid <= read.Zxid || !wouldSee(read, x.Fact) {
			continue
		}
		sees := func(op *history.Op) bool {
			return op.Zxid >= x.Zxid && op.Path == read.Path && wouldSee(op, x.Fact) && (op.Watches || isOwn(op))
		}
		write := c.tree.requestOf(x.in)
		isKnown := write != nil && isOwn(write) && !read.Watches
		if isKnown || slices.ContainsFunc(c.sent[read.Client], sees) || c.end.Sub(x.At) < maxReaction {
			return nil
		}
		return x.Fact
	}
	return nil
}

// signOfRead returns 0 if a program need not have repeated a read. If another process has done so, it may have taken over the task.
func (c *chooser) signOfRead(op *history.Op, watch *held.Watch, missed *history.Fact) Sign {
	isLost := watch.Lost != nil && watch.Lost.Seq <= c.Until
	last := c.lastOfThread(op)
	isSilent := last != nil && last.Call < missed.Seq
	isNear, isTakenOver := c.tree.near(missed.Path), c.isTakenOver(op, missed.Seq)
	switch {
	case isLost && (isNear || isSilent) && (!isTakenOver || slices.ContainsFunc(c.Facts, isView)):
		return WatchLost
	case missed.Guest.Event == wire.NodeDeleted && !isListing(op) && !isSilent: // an item has gone its way
		return 0
	case op.Watches && !isTakenOver && (isNear || isSilent):
		return Unwatched
	case op.Watches || isNear && isSilent && c.isPivot(missed):
		return Outdated
	}
	return 0
}

// isTakenOver reports whether another process has made the same request after a position.
func (c *chooser) isTakenOver(request *history.Op, after uint64) bool {
	if c.alike == nil {
		c.alike = map[requestKey][]*history.Op{}
		for _, p := range sorting.Keys(c.sent) {
			for _, op := range c.sent[p] {
				key := c.keyOfRequest(op)
				c.alike[key] = append(c.alike[key], op)
			}
		}
	}
	isLater := func(op *history.Op) bool { return op.Client != request.Client && op.Return > after }
	return slices.ContainsFunc(c.alike[c.keyOfRequest(request)], isLater)
}

// requestKey is equal for the requests by which processes do the same task.
type requestKey struct {
	place   readPlace
	watches bool
	parts   string // the paths of a multi
}

func (c *chooser) keyOfRequest(op *history.Op) requestKey {
	return requestKey{c.placeOf(op), op.Watches, strings.Join(c.pathsOf(op), "\x00")}
}

// isPivot reports whether a change is of the node with which a condition stopped holding, or that changed last.
func (c *chooser) isPivot(f *history.Fact) bool {
	if x, found := c.onset(); found {
		return x.Path == f.Path
	}
	return len(c.tree.pivots) > 0 && c.tree.pivots[0].Path == f.Path
}

// sleepsThroughOnset reports whether a goroutine that relies on watches has missed the write with which a condition stopped holding.
func (c *chooser) sleepsThroughOnset() bool {
	for _, p := range sorting.Keys(c.sent) {
		for _, l := range c.staleReads(p) {
			watches := func(op *history.Op) bool {
				return op.Watches && c.goroutines.same(l.Stack, c.goroutines.SiteOf(op.Call))
			}
			if c.isPivot(l.Change) && c.waitAfter(l.Request) != nil && slices.ContainsFunc(c.sent[p], watches) {
				return true
			}
		}
	}
	return false
}

// noticedChanges returns the reads by which the program saw the last member of a group expire, and the last one join. What it has
// made of that leaves no other trace. A thread has ignored a new member only if it used to write, and has not since.
func (c *chooser) noticedChanges() (all []Lead) {
	expiry := c.noticed(Orphaned, func(x change, n *held.Node) bool { return n.Ended == int64(x.Zxid) && n.Removal == held.WithSession })
	if expiry.Request != nil && c.tree.stuck != nil && c.tree.stuck.last().Seq < expiry.Change.Seq {
		all = append(all, expiry)
	}
	arrival := c.noticed(Ignored, func(x change, n *held.Node) bool { return x.creates(n) && n.Deleted > c.Until })
	write := held.Last(c.sent[arrival.Process], func(op *history.Op) bool {
		return op.Status == history.OK && !isRead(op) && c.goroutines.same(arrival.Stack, c.goroutines.SiteOf(op.Call))
	})
	if write != nil && write.Call < arrival.Request.Call {
		all = append(all, arrival)
	}
	return all
}

// noticed returns the first list of children with a watch that showed the last such change of an ephemeral node, or the zero value.
func (c *chooser) noticed(sign Sign, is func(change, *held.Node) bool) Lead {
	nodes := map[wire.Path][]*held.Node{}
	for _, n := range c.index.Nodes() {
		nodes[n.Path] = append(nodes[n.Path], n)
	}
	for _, x := range slices.Backward(c.tree.changes) {
		if !slices.ContainsFunc(nodes[x.Path], func(n *held.Node) bool { return is(x, n) }) {
			continue
		}
		for i := range c.index.Ops {
			op := &c.index.Ops[i]
			if op.Watches && op.Call <= c.Until && op.Zxid >= x.Zxid && isListing(op) && wouldSee(op, x.Fact) {
				l := c.leadTo(sign, op)
				l.Change = x.Fact
				return l
			}
		}
	}
	return Lead{}
}
