package sim

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// DNS is how guests find hosts. Each method counts in mattered the dials or lookups that it affects.
type DNS interface {
	// Move gives a host a new address. Its earlier addresses refuse connections.
	Move(host, address string, mattered *int)
	// Disturb makes the lookups of a host take longer, or fail, until lift is called.
	Disturb(host string, extra time.Duration, fail bool, mattered *int) (lift func())
}

// LookedUp counts a query of a host. It calls answer at once, or else when the faults that the query triggers have begun.
func (w *World) LookedUp(host *simnet.Host, answer func()) {
	triggered := len(w.waiting.who)
	if it := w.endOn(host); it.Kind == "client" {
		w.happened(fault.OnLookup, it)
	}
	if len(w.waiting.who) == triggered {
		answer()
		return
	}
	w.later(w.Kernel.Now().Add(time.Microsecond), answer)
}

// moveFor restarts a server at an address that no host has had. Only guests see the change: the servers and the probe
// stand for software that resolves names again, and keep reaching each other.
func (p *Process) moveFor(o order) (lift func(), ok bool) {
	w := p.world
	if w.DNS == nil {
		return nil, false
	}
	return p.stopFor(func() {
		*o.mattered += p.Kill()
		p.moves++
		w.DNS.Move(p.Host.Name(), fmt.Sprintf("10.%d.%d.%d", 1+p.moves/256, p.moves%256, p.index), o.mattered)
	})
}

// disturbLookups imposes dnsfail and dnsslow. The former is the one without an extra time.
func (w *World) disturbLookups(o order) (lift func(), ok bool) {
	if w.DNS == nil {
		return nil, false
	}
	var lifts []func()
	for _, t := range o.on {
		lifts = append(lifts, w.DNS.Disturb(t.Host.Name(), time.Duration(o.Extra), o.Extra == 0, o.mattered))
	}
	return all(lifts), true
}
