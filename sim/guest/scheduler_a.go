//go:build !zoobreak_exact

package guest

import (
	"runtime"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/internal/bubbleclock"
)

// scheduler stands for the stock scheduler, which is fair by itself.
type scheduler struct {
	clock     *bubbleclock.Clock
	residents int // goroutines that the bubble had before the first program
}

func (scheduler) Starving() (turn uint64, starving bool) { return 0, false }

func (scheduler) ForceYield(uint64) {}

func forcedYields() uint64 { return 0 }

func (b *Bubble) takeOver(Options) {
	b.scheduler.clock = bubbleclock.Open()
	b.scheduler.residents, _ = b.scheduler.clock.Goroutines()
}

func (*Bubble) beforeWait() {}

// hasStrangers reports whether the bubble has a goroutine that a program started.
func (b *Bubble) hasStrangers() bool { return len(b.censusCandidates()) > 0 }

// goroutineCount is that of the whole process, when it was last looked at.
type goroutineCount int

// changed reports whether hasStrangers, which dumps all stacks, is worth calling again. It misses an end if a goroutine
// outside the bubble has started meanwhile, so it may delay that call but never replace the last one.
func (n *goroutineCount) changed() bool {
	before := *n
	*n = goroutineCount(runtime.NumGoroutine())
	return *n != before
}

// censusCandidates returns the goroutines that programs started.
func (b *Bubble) censusCandidates() []goroutine {
	if n, known := b.scheduler.clock.Goroutines(); known && n == b.scheduler.residents { // spare the dump of all stacks
		return nil
	}
	return slices.DeleteFunc(bubbleGoroutines(b.turn.bubble), b.turn.isResident)
}

// dumpClients writes the stacks of at least the clients' goroutines.
func (*Bubble) dumpClients(buf []byte) int { return runtime.Stack(buf, true) }

// lastID returns a number that is less than the ids of all future goroutines, and not less than those of the run so far.
func (p *periods) lastID() int {
	p.ask <- struct{}{}
	return <-p.answer
}

// serve answers lastID with the id of a new goroutine, until quit is closed. It runs outside the bubble.
func (p *periods) serve(quit <-chan struct{}) {
	for {
		select {
		case <-quit:
			return
		case <-p.ask:
			go func() { p.answer <- thisGoroutine().id }()
		}
	}
}

// incidents returns nothing: the stock runtime does not know which guest a goroutine belongs to.
func (*Bubble) incidents() []history.Limit { return nil }

func (*Process) usesConnection(bool) {}

// Only the patched runtime lets a goroutine rest that polls the clock.
func restPollers()    {}
func forgetReadings() {}
func isResting() bool { return false }
