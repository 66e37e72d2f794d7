package socket

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
)

// Probe sends the keep-alive and window probes that are due, and returns when to call it again.
func (st *Stack) Probe() (next clock.Instant) {
	next = clock.Never
	for _, s := range st.connected {
		next = min(next, st.cfg.Host.Probe(s.conn, s.options.keepAlive))
	}
	return next
}

func (st *Stack) reprobe() {
	if st.cfg.Reprobe != nil {
		st.cfg.Reprobe()
	} else if len(st.connected) > 0 {
		st.prober.schedule(st.cfg.Kernel.Now())
	}
}

// prober calls Probe from kernel events, for a stack without Config.Reprobe.
type prober struct {
	st    *Stack
	actor kernel.Actor
	next  clock.Instant // of the event that counts; an event cannot be canceled, so the others do nothing
}

func (p *prober) schedule(at clock.Instant) {
	if at < p.next {
		p.next = at
		p.st.cfg.Kernel.At(at, p.actor, 0, 0)
	}
}

// Fire implements kernel.Handler.
func (p *prober) Fire(int32, uint64) {
	if p.next == p.st.cfg.Kernel.Now() {
		p.next = clock.Never
		p.schedule(p.st.Probe())
	}
}

// Describe implements kernel.Describer.
func (p *prober) Describe(int32, uint64) string {
	return p.st.cfg.Host.Name() + " sends the keep-alive probes that are due"
}
