package guest

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// periods finds in which part of a run a goroutine was started, without a look at any stack before the census. With one
// processor the runtime numbers goroutines in the order of their creation, so it is enough to know the first number of each period.
type periods struct {
	length   time.Duration // 0: the run is one period
	firstIDs []int         // of each period after the first
	// For lastID in tier A.
	ask    chan struct{}
	answer chan int
}

// Divide sets how long each of the history.Periods of the run is.
func (b *Bubble) Divide(length time.Duration) { b.periods.length = length }

// advance begins the periods that are due.
func (p *periods) advance(now clock.Instant) {
	for p.length > 0 && len(p.firstIDs) < history.Periods-1 && time.Duration(now) >= p.length*time.Duration(len(p.firstIDs)+1) {
		p.firstIDs = append(p.firstIDs, p.lastID())
	}
}

func (p *periods) of(g goroutine) int {
	period, _ := slices.BinarySearch(p.firstIDs, g.id)
	return period
}

// Census returns a Blocked fact for each group of goroutines that the programs have, oldest first, and a LeftOpen fact for each
// group of connections. It leaves out what belongs, or may belong, to a server, and what belongs to a process that was killed.
func (b *Bubble) Census() []history.Fact {
	c := goroutines.Census{At: b.k.Now()}
	all := b.censusCandidates()
	slices.SortFunc(all, func(g, h goroutine) int { return cmp.Compare(g.id, h.id) })
	owners, servers := b.owners(all), slices.ContainsFunc(b.processes, func(p *Process) bool { return !p.isClient() })
	for _, g := range all {
		p, client := owners[g.id], 0
		if p == nil && servers || p != nil && (p.dead.Load() || !p.isClient()) {
			continue
		}
		if p != nil {
			client = p.spec.Index
		}
		group := history.Group{State: g.state, Stack: sites(g.frames), Main: p != nil && int64(g.id) == p.main.Load()}
		c.Add(history.Blocked, client, history.Guest{Group: &group}, b.periods.of(g))
	}
	for _, p := range b.processes {
		p.dropClosed()
		for _, o := range p.outgoing {
			c.Add(history.LeftOpen, p.spec.Index, history.Guest{ZooKeeper: record.IsZooKeeper(o.to), Group: &history.Group{Stack: o.by.stack}}, o.period)
		}
	}
	return c.Facts
}
