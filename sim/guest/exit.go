package guest

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Exit is a call of os.Exit by a client.
type Exit struct {
	Code     int
	WasTold  bool            // Running was false
	LastLine record.Printed  // that the incarnation has logged or printed
	Breaks   []clock.Instant // when its decoded connections ended
	Stack    []history.Site
	Record   *record.Recorder // of the incarnation
}

// breakingTap notes when a connection ends.
type breakingTap struct {
	socket.Tap
	breaks func(clock.Instant)
}

// Broken implements socket.Tap.
func (t breakingTap) Broken(at clock.Instant) {
	t.breaks(at)
	t.Tap.Broken(at)
}

// Lost implements socket.LossyTap.
func (t breakingTap) Lost() bool {
	lossy, ok := t.Tap.(socket.LossyTap)
	return ok && lossy.Lost()
}

// notingBreaks returns the tap of a client whose exit is judged by its trouble with the service.
func (b *Bubble) notingBreaks(client int, tap socket.Tap) socket.Tap {
	return breakingTap{tap, func(at clock.Instant) {
		for _, p := range b.processes {
			if p.spec.Index == client && !p.dead.Load() {
				p.breaks = append(p.breaks, at)
			}
		}
	}}
}
