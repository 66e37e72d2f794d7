package guest

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"
)

// turn says whose turn it is. It is odd while the programs run or wait, and then it must
// change before long: every program waits sooner or later.
type turn struct {
	count     atomic.Uint64
	bubble    int   // the number of the bubble; set before the first turn
	residents []int // its goroutines that are not of programs
}

// abandoned is the count of a run that the watchdog has ended.
const abandoned = 1 << 63

func (t *turn) begin() { t.count.Add(1) }

// end never returns once the watchdog has ended the run: the caller of Run then owns the kernel and the history.
func (t *turn) end() {
	if t.count.Add(1) > abandoned {
		<-never
	}
}

// never is made outside any bubble, so a bubble that waits for it is not deadlocked.
var never = make(chan struct{})

// enter notes which bubble it is. The driver calls it; its goroutine was started by the bubble's first one.
func (t *turn) enter() {
	g := thisGoroutine()
	t.bubble, t.residents = g.bubble, append(t.residents, g.parent, g.id)
}

func (t *turn) isResident(g goroutine) bool { return slices.Contains(t.residents, g.id) }

// The watchdog's times.
const (
	defaultPatience = 8 * time.Second // so that a report comes within ten
	shortestTick    = 100 * time.Millisecond
	earlyTick       = 2 // at which it looks for what needs no patience
)

// watch runs outside the bubble, in real time, until quit is closed. It sends one error
// if the programs' turn lasts longer than the patience. It counts ticks, and not time, because
// the whole process may be stopped meanwhile, and says nothing to who steps through it in a debugger.
func (b *Bubble) watch(o Options, quit <-chan struct{}, stuck chan<- *StuckError) {
	patience := cmp.Or(o.Patience, defaultPatience)
	period := max(patience/80, min(patience/8, shortestTick))
	tick := time.NewTicker(period)
	defer tick.Stop()
	last, ticks := uint64(0), time.Duration(0)
	var starved starvation
	for {
		select {
		case <-quit:
			return
		case <-tick.C:
		}
		n := b.turn.count.Load()
		if n%2 == 0 || n != last {
			last, ticks = n, 0
			continue
		}
		if Traced() {
			continue
		}
		var err *StuckError
		starving := starved.relieve(b.scheduler, int(patience/4/period))
		switch ticks++; {
		case ticks*period >= patience:
			err = b.explain(b.turn.samples(n, loopSamples), patience)
		case ticks == earlyTick && !starving: // a starved goroutine may end a loop that is endless in other runs
			err = b.explainEarly(n, o.KnownLoop, patience)
		}
		// On a starved machine the turn may end while the snapshots are taken: then nobody is stuck.
		if err != nil && b.turn.count.CompareAndSwap(n, abandoned) {
			stuck <- err
			return
		}
	}
}

// How many snapshots show that nobody can run, and where a goroutine loops.
const (
	blockedSamples = 3
	loopSamples    = 9
)

// samples takes snapshots of the programs' goroutines, so that one which happens to run is distinguished from one which
// always does. It stops early if the turn with that count ends.
func (t *turn) samples(count uint64, n int) (samples [][]goroutine) {
	for len(samples) == 0 || len(samples) < n && t.count.Load() == count {
		time.Sleep(5 * time.Millisecond)
		list := bubbleGoroutines(t.bubble)
		samples = append(samples, slices.DeleteFunc(list, t.isResident))
	}
	return samples
}
