package guest

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// MaxLives is how many incarnations all in-process guests of a world can have together.
const MaxLives = exact.Most

// Incarnation is a process as the simulator controls it, from one start to the next kill. The program gets only the
// Process, so it cannot start, pause or kill itself.
type Incarnation struct{ *Process }

// Alive reports whether the program has started, and has neither returned nor been killed.
func (p Incarnation) Alive() bool { return p.began && !p.ended.Load() && !p.dead.Load() }

// Kill ends this incarnation: none of its goroutines runs again before the run is over, and its operations stay
// pending. The caller closes its connections. It needs tier B.
func (p Incarnation) Kill() {
	p.leaveSyncPoints()
	p.kill()
	p.b.deliver() // what it has asked for at this very instant it did while it lived
	p.dead.Store(true)
	p.machine.Record.Kill()
	if p.files != nil {
		p.files.Detach()
	}
}

// End is Kill for a client that has exited for good. It closes the connections too.
func (p Incarnation) End() {
	if p.Alive() {
		p.machine.Record.Do(record.Returned{})
		p.Kill()
		p.spec.Host.Kill()
	}
}

// Next returns the incarnation that follows a killed one. It has the same clocks and disk, and its own randomness.
func (p Incarnation) Next() Incarnation {
	if !p.dead.Load() {
		panic("guest: " + p.spec.Name + " begins another life before it is killed")
	}
	next := p.b.newLife(p.spec, p.clock, p.machine.Next())
	if at := clock.Instant(p.stopAt.Load()); at != clock.Never {
		next.StopAt(at)
	}
	return next
}

// Life returns which incarnation of the process this is: 1 at first, and one more after each restart.
func (p *Process) Life() int {
	if p.own != nil {
		return p.own.Life
	}
	return p.machine.Incarnation
}

// Clock returns the clocks of the host, for faults to change.
func (p Incarnation) Clock() *Clock { return p.clock }

// Hold delays what the program declares about its lock while the process is isolated.
func (p Incarnation) Hold() { p.machine.Record.Hold() }

// Unhold lifts one Hold.
func (p Incarnation) Unhold() { p.machine.Record.Unhold() }
