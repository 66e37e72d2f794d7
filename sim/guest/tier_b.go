//go:build zoobreak_exact

package guest

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/exact"
)

// Exact says that equal options give equal runs, always: this program is built for tier B.
const Exact = true

// trueTime is that of the bubble; what programs are told is that of their machine.
func trueTime() (nanoseconds int64) { return exact.Now() }

// enter says that the calling goroutine, and all that it starts, is of the process. What they dial or
// listen on by package net is in this world, too.
func (p *Process) enter() {
	if p.number > exact.Most {
		panic(fmt.Sprintf("guest: more than %d lives of programs in one world", exact.Most))
	}
	exact.Enter(p.number, p.clock.machine, p)
}

// lineage has nothing to keep: the runtime knows the process of each goroutine.
type lineage struct{}

func newLineage() lineage { return lineage{} }

// owners returns the process of each goroutine, by its id.
func (b *Bubble) owners([]goroutine) map[int]*Process {
	owners := map[int]*Process{}
	exact.Each(b.turn.bubble, func(goroutine, process int) { owners[goroutine] = b.processes[process-1] })
	return owners
}

// callersOutput is where the calling goroutine logs, if it is of a program.
func (b *Bubble) callersOutput() (output, bool) {
	p, ok := exact.Current().(*Process)
	return output{p: p}, ok
}

// wake undoes a pause, a death, and what is wrong with the clock: what the program does no longer matters,
// as long as it comes to an end.
func (p *Process) wake() {
	exact.Resume(p.number)
	if len(p.clock.faults) > 0 {
		p.clock.faults = nil
		p.clock.turn(0)
	}
}

func (p *Process) kill() { exact.Kill(p.number) }

// Pause stops the goroutines and timers of the program until Resume. It needs tier B.
func (p Incarnation) Pause() {
	if !p.dead.Load() {
		exact.Pause(p.number)
	}
}

// Resume ends a Pause, and returns how many goroutines wake late.
func (p Incarnation) Resume() (late int) {
	if p.dead.Load() {
		return 0
	}
	return exact.Resume(p.number)
}

// turn makes the clocks follow the faults; slewed is what is corrected slowly from now on. It reports
// whether a timer of a program waits for them.
func (c *Clock) turn(slewed time.Duration) (awaited bool) {
	return exact.Turn(c.machine, int64(c.rate()), int64(c.wrong), int64(slewed))
}

// count counts for each fault what the programs have read of a wrong clock. What they read of a right one counts for none.
func (c *Clock) count() {
	n := exact.Readings(c.machine)
	for _, f := range c.faults {
		*f.mattered += n
	}
}

// quiet reports whether all programs are blocked and none has a timer that is due.
func (*Bubble) quiet() bool { return exact.Quiet() }

// sleepUntil lets time pass until t, or until a program posts a call or the run fails. The driver moves the
// clock itself, so an event for which no program wakes costs no goroutine switch.
func (b *Bubble) sleepUntil(t clock.Instant) {
	limit := b.start + int64(min(t, clock.Never-clock.Instant(b.start)))
	if !b.quiet() || b.inbox.pending.Load() || b.now() < t && exact.Advance(limit) {
		b.runTimers(t, limit)
	}
	if b.now() > b.k.Now() {
		b.inbox.newInstant()
	}
}

// runTimers is sleepUntil when programs have something to do on the way. Limit is t in the bubble's time.
func (b *Bubble) runTimers(t clock.Instant, limit int64) {
	b.turn.begin()
	for {
		if !b.quiet() {
			b.wait()
		}
		if b.now() >= t || b.inbox.pending.Load() {
			break
		}
		exact.Advance(limit)
	}
	b.turn.end()
}
