//go:build zoobreak_exact

package guest

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/exact"
)

// scheduler is the runtime's scheduler of the bubble.
type scheduler struct {
	exact.Scheduler
	residents int // goroutines that the bubble had before the first program
}

// takeOver makes the runtime's choices depend on the options. All other goroutines of the bubble are blocked.
func (b *Bubble) takeOver(o Options) {
	s := o.Schedule.orDrawn(o.Key.Of("schedule"))
	b.scheduler = scheduler{exact.Begin(o.Key.Of("runtime").Uint64(), s.Seed, uint8(slices.Index(Policies, s.Policy))), exact.Goroutines()}
}

// forcedYields counts the turns that the watchdog has ended.
func forcedYields() uint64 { return exact.ForcedYields() }

// beforeWait turns on the hook at synchronization points for the guests at which a fault may count them. That
// changes only while the driver runs.
func (b *Bubble) beforeWait() {
	for _, p := range b.processes {
		if p.delays() != nil && !p.dead.Load() {
			exact.HookSyncPointsOf(p.number, true)
		} else if p.spec.Supervisor != nil && p.spec.Points != nil && !p.dead.Load() {
			exact.HookSyncPointsOf(p.number, p.spec.Points.Awaited(syncPoint, clock.Never))
		}
	}
}

// hasStrangers reports whether the bubble has a goroutine that a program started.
func (b *Bubble) hasStrangers() bool { return exact.Goroutines() > b.scheduler.residents }

// goroutineCount always reports a change, because hasStrangers costs nothing here.
type goroutineCount struct{}

func (goroutineCount) changed() bool { return true }

// censusCandidates returns the goroutines that programs started, without those of servers and killed processes.
func (b *Bubble) censusCandidates() []goroutine {
	if !b.hasStrangers() {
		return nil
	}
	return slices.DeleteFunc(snapshot(b.dumpClients), b.turn.isResident)
}

// dumpClients writes the stacks of at least the clients' goroutines.
func (b *Bubble) dumpClients(buf []byte) int {
	var chosen [exact.Most + 1]bool
	chosen[0] = true // the driver's timers can start goroutines for a program
	for _, p := range b.processes {
		chosen[p.number] = p.isClient() && !p.dead.Load()
	}
	return exact.Stacks(buf, &chosen)
}

// lastID returns a number that is less than the ids of all future goroutines, and not less than those of the run so far.
func (*periods) lastID() int { return exact.LastID() }

// serve has nothing to answer.
func (*periods) serve(<-chan struct{}) {}
