package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// A group piles up if it has at least pileSize members, created in at least pilePeriods of the history.Periods. For
// goroutines that are blocked in a send the limits are lower, since that is no way to wait for work.
const (
	pileSize, pilePeriods         = 8, 4
	sendPileSize, sendPilePeriods = 3, 2
)

// leak is a finding, if it is still there at the last census.
type leak struct {
	rule, shape, text string
	group             *history.Fact
}

// LeakSuspected reports whether the last census of a history shows a leak. The run should then go on for a while and
// take another, because a goroutine that waits for a timer looks like one that waits for ever.
func LeakSuspected(l *history.Log) bool {
	x := &run{held.Of(l.Sorted())}
	return x.excuseOfRun().Result == excuses.Bug && len(x.leaks()) > 0
}

func checkLeaks(x *run, r *checkers.Result) {
	for _, g := range x.Processes {
		if slices.ContainsFunc(g.Dials, func(f *history.Fact) bool { return !f.Guest.ZooKeeper && f.Guest.Error == "" }) {
			r.Examined(1) // checkSessions counts the clients of ZooKeeper
		}
	}
	for _, l := range x.leaks() {
		r.Examined(1)
		about := excuses.Case{Kind: excuses.Leak, Client: l.group.Client, Goroutine: l.group.Guest.Group, Strict: x.strict()}
		x.decide(r, contradiction{Case: about, rule: l.rule, shape: l.shape, text: l.text, evidence: []uint64{l.group.Seq}})
	}
}

func (x *run) leaks() (all []leak) {
	if len(x.Censuses) == 0 {
		return nil
	}
	c := x.Censuses[len(x.Censuses)-1]
	for _, f := range c.Connections {
		g := f.Guest.Group
		if piles := g.Count >= pileSize && g.Periods >= pilePeriods; piles && g.Port != 0 {
			all = append(all, leak{ConnectionLeak, fmt.Sprint("to port ", g.Port),
				fmt.Sprintf("%s kept opening connections to port %d, and had %d open long after the faults", who(x, f.Client), g.Port, g.Count), f})
		} else if piles {
			all = append(all, leak{ConnectionLeak, "dialed in " + functionOf(g),
				fmt.Sprintf("%s kept opening connections, and has %d open at %s, dialed at %s", who(x, f.Client), g.Count, c.At, where(g)), f})
		} else if old, successor := x.abandonedSession(f, c); old != nil {
			all = append(all, leak{ConnectionLeak, "a session is left open after a disconnect",
				fmt.Sprintf("%s replaced its session %s with %s at %s, after a disconnect, and never closed it: at %s it is still connected, dialed at %s",
					who(x, f.Client), old.Session, successor.Session, successor.CallAt, c.At, where(g)), f})
		}
	}
	for _, f := range c.Goroutines {
		switch g := f.Guest.Group; {
		case g.Main:
		case x.pilesUp(g):
			all = append(all, leak{GoroutineLeak, "piles up in " + functionOf(g),
				fmt.Sprintf("%s kept starting goroutines, and at %s %d of them are blocked (%s) at %s", who(x, f.Client), c.At, g.Count, g.State, where(g)), f})
		case x.leftAfterClose(f, c):
			all = append(all, leak{GoroutineLeak, "left in " + functionOf(g) + " after close",
				fmt.Sprintf("%s has closed its connections and returned, and at %s a goroutine is still blocked (%s) at %s", who(x, f.Client), c.At, g.State, where(g)), f})
		}
	}
	return all
}

// pilesUp allows for one idle goroutine per node, which a cache of a growing tree needs.
func (x *run) pilesUp(g *history.Group) bool {
	if g.State == "chan send" {
		return g.Count >= sendPileSize && g.Periods >= sendPilePeriods
	}
	return g.Count >= pileSize && g.Periods >= pilePeriods && g.Count >= pileSize+x.nodesAtEnd()
}

// nodesAtEnd counts the nodes whose last change was no deletion.
func (x *run) nodesAtEnd() (n int) {
	exists := map[wire.Path]bool{}
	for i := len(x.Facts) - 1; i >= 0; i-- {
		f := &x.Facts[i]
		if _, later := exists[f.Path]; f.Kind == history.NodeChanged && f.Guest != nil && !later {
			if exists[f.Path] = !f.Guest.Missing; exists[f.Path] {
				n++
			}
		}
	}
	return n
}

// leftAfterClose reports whether goroutines are blocked in a library although their program has closed all connections and
// returned. The library that dialed has been closed, so any wait in it is a leak. Another library may just not have been
// stopped, or keep a goroutine for the whole process, so there only a blocked send is one.
func (x *run) leftAfterClose(f *history.Fact, c *held.Census) bool {
	g := f.Guest.Group
	if g.Top().Origin != history.InLibrary {
		return false
	}
	blamed := false
	for _, owner := range x.Processes {
		if f.Client != 0 && f.Client != owner.Client {
			continue
		}
		if !hasClosed(c, owner) {
			return false
		}
		blamed = blamed || slices.ContainsFunc(owner.Dials, func(d *history.Fact) bool {
			return d.Guest.Error == "" && (g.State == "chan send" || d.Guest.Library == g.Top().Package)
		})
	}
	return blamed
}

// hasClosed reports whether a program has returned, has no connection, and is not trying to get one.
func hasClosed(c *held.Census, g *held.Process) bool {
	return g.Returned != nil && g.Returned.Seq < c.Seq &&
		!slices.ContainsFunc(c.Connections, func(f *history.Fact) bool { return f.Client == g.Client }) &&
		!slices.ContainsFunc(g.Dials, func(f *history.Fact) bool { return f.At > g.Returned.At.Add(held.Recently) })
}
