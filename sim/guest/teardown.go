package guest

import (
	"testing/synctest"
	"time"
)

// Programs get this much virtual time to end.
const (
	teardownLimit = 120 * time.Second
	teardownStep  = 250 * time.Millisecond
)

// Teardown ends all programs: Running is false, connections are at their end, a new one
// says that the session has expired, and counters answer at once. The world is over with
// it; the kernel must not be run again. It reports whether all programs returned and left
// no goroutine behind. Called again, it says the same again.
func (b *Bubble) Teardown() (clean bool) {
	if !b.torn {
		b.torn = true
		if b.clean = b.teardown(); b.clean {
			b.unmountAll()
		}
	}
	return b.clean
}

func (b *Bubble) teardown() bool {
	b.over.Store(true)
	close(b.tornDown)
	for _, p := range b.processes {
		p.tearDown()
	}
	var goroutines goroutineCount
	for waited := time.Duration(0); waited < teardownLimit; waited += teardownStep {
		b.turn.begin()
		synctest.Wait()
		b.turn.end()
		if b.Err() != nil {
			return false
		}
		last := waited+teardownStep >= teardownLimit
		if !b.deliver() && b.returned() && (last || goroutines.changed()) && !b.hasStrangers() {
			return true
		}
		b.turn.begin()
		time.Sleep(teardownStep)
		b.turn.end()
		b.inbox.wake(true)
	}
	return false
}

// over reports whether what the program does concerns nobody any more.
func (p *Process) over() bool { return p.b.over.Load() || p.revived.Load() }

func (p *Process) tearDown() {
	p.Stop()
	p.wake()
	p.letGo()
}

// letGo ends everything of the simulator's that the program could wait for.
func (p *Process) letGo() {
	p.releaseHeld(func(heldGoroutine) bool { return true })
	p.syncs.finishAll()
	p.halt()
}

// returned reports whether the function of each program has returned. Goroutines that it started may be left.
func (b *Bubble) returned() bool {
	for _, p := range b.processes {
		if p.began && !p.ended.Load() {
			return false
		}
	}
	return true
}
