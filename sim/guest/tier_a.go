//go:build !zoobreak_exact

package guest

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Exact says that equal options give equal runs, always. That is tier B; in tier A it is so
// nearly always.
const Exact = false

// enter says that the calling goroutine, and all that it starts, is of the process.
func (p *Process) enter() { p.b.lineage.known.Store(int(p.main.Load()), p) }

// lineage finds the process of a goroutine by who has started whom: the stock runtime tells no more.
type lineage struct {
	known anyMap // *Process, by the number of the goroutine
}

func newLineage() lineage { return lineage{new(sync.Map)} }

// of returns nil for a goroutine that a timer has started, or one that has ended unseen.
func (l *lineage) of(g goroutine) (p *Process) {
	for _, id := range []int{g.id, g.parent} {
		if v, ok := l.known.Load(id); ok {
			l.known.Store(g.id, v)
			return v.(*Process)
		}
	}
	all := bubbleGoroutines(g.bubble)
	if i := slices.IndexFunc(all, func(h goroutine) bool { return h.id == g.parent }); i >= 0 {
		p = l.of(all[i])
	}
	l.known.Store(g.id, p)
	return p
}

// owners returns the process of each goroutine, by its id, as far as its ancestors are known or among the others.
func (b *Bubble) owners(all []goroutine) map[int]*Process {
	owners := map[int]*Process{}
	for _, g := range slices.SortedFunc(slices.Values(all), func(g, h goroutine) int { return g.id - h.id }) { // parents first
		owners[g.id] = cmp.Or(b.lineage.lookUp(g.id), owners[g.parent], b.lineage.lookUp(g.parent))
	}
	return owners
}

func (l *lineage) lookUp(id int) *Process {
	v, _ := l.known.Load(id)
	p, _ := v.(*Process)
	return p
}

// callersOutput is where the calling goroutine logs, if it is of a program.
func (b *Bubble) callersOutput() (output, bool) {
	g := thisGoroutine()
	if g.bubble != b.turn.bubble || b.turn.isResident(g) || len(b.processes) == 0 {
		return output{}, false
	}
	if p := b.lineage.of(g); p != nil {
		return output{p: p}, true
	}
	return output{b.processes[0], "(or another client) "}, true
}

// trueTime is that of the bubble.
func trueTime() (nanoseconds int64) { return time.Now().UnixNano() }

// wake undoes what nobody could do.
func (p *Process) wake() {}

// Pause stops the goroutines and timers of the program until Resume. It needs tier B.
func (p Incarnation) Pause() { panic(stock) }

// Resume ends a Pause, and returns how many goroutines wake late.
func (p Incarnation) Resume() (late int) { panic(stock) }

func (p *Process) kill() { panic(stock) }

const stock = "guest: a program can be paused, killed or given another time in tier B only"

// turn would make the clocks follow the faults.
func (c *Clock) turn(time.Duration) bool { panic(stock) }

// count has nothing to count.
func (c *Clock) count() {}

// quiet reports whether the driver need not wait for the programs. Not every build can ask the runtime whether one can run,
// so the driver notes what it wakes. If other code has woken a program, as a custom fault can, that program still
// runs before the next event: the event is at a later instant, and time passes only when all programs are blocked.
func (b *Bubble) quiet() bool {
	if !b.woken && b.k.Next() > b.k.Now() {
		return true
	}
	if !b.scheduler.clock.Idle() {
		return false
	}
	b.ran, b.woken = b.ran || b.woken, false
	return true
}

// sleepUntil lets time pass until t, or until a program posts a call or the run fails.
func (b *Bubble) sleepUntil(t clock.Instant) {
	if now := b.now(); t > now && !b.inbox.pending.Load() && b.scheduler.clock.Skip(t.Sub(now)) {
		b.inbox.newInstant()
		return
	}
	b.woken = true
	if b.Err() != nil || !b.inbox.sleep() {
		return
	}
	b.turn.begin()
	b.timer.Reset(t.Sub(b.now()))
	select { // if both are ready the choice does not matter: both look again
	case <-b.timer.C:
	case <-b.inbox.kick:
		b.timer.Stop()
	}
	b.turn.end()
	b.inbox.wake(b.now() > b.k.Now())
}
