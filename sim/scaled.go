package sim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// longestSession is the longest timeout that faults follow. A longer lease is not meant to end by an outage, and a run
// that outlasted it would be slow.
const longestSession = 2 * time.Minute

// SessionTimeouts returns the distinct timeouts of the sessions and leases that these clients have been granted so far.
// Without arguments it returns those of all clients but the probe.
func (w *World) SessionTimeouts(clients ...int) (all []time.Duration) {
	add := func(client int, timeout time.Duration) {
		wanted := (client > 0 || w.actsAsClient(-client)) && (len(clients) == 0 || slices.Contains(clients, client))
		if wanted && timeout > 0 && timeout <= max(longestSession, w.LongestSession) && !slices.Contains(all, timeout) {
			all = append(all, timeout)
		}
	}
	for i := 0; i < len(w.Log.Ops) && w.followsSessions(); i++ {
		if op := &w.Log.Ops[i]; op.Kind == history.Wire && op.Name == history.Handshake && op.Detail != nil {
			add(op.Client, time.Duration(op.Detail.TimeoutMillis)*time.Millisecond)
		}
	}
	for i := range w.Log.Facts {
		if f := &w.Log.Facts[i]; f.Guest != nil && (f.Kind == history.LeaseGranted || f.Kind == history.ServiceActed) {
			add(f.Client, f.Guest.TTL)
		}
	}
	return all
}

// scale returns the clause of a fault that begins now, with the length that it really has. A scaled fault follows a
// session of the client that it hits, or else of any client.
func (w *World) scale(o order) fault.Clause {
	c := o.Clause
	if !c.Scaled {
		return c
	}
	longest := c.AtMost
	c.Scaled, c.AtMost = false, 0
	var timeouts []time.Duration
	if hosts := w.hostsOf(o.on); hosts != nil {
		timeouts = w.SessionTimeouts(hosts.Clients...)
	}
	if len(timeouts) == 0 {
		timeouts = w.SessionTimeouts()
	}
	if len(timeouts) == 0 || w.cfg.Session < time.Millisecond {
		return c
	}
	timeout := rng.Pick(w.chance(c).Of("session"), timeouts...)
	c.For = clock.Span(max(1, time.Duration(c.For).Milliseconds()*timeout.Milliseconds()/w.cfg.Session.Milliseconds()) * 1e6)
	if longest > 0 {
		c.For = min(c.For, longest)
	}
	return c
}

// noteScaled postpones the end of the faults, so that the end of the plan's duration cuts off the same share of a
// scaled fault as it would of the planned one.
func (w *World) noteScaled(planned, actual fault.Clause) {
	now := w.Kernel.Now()
	if left := clock.Span(w.cfg.Duration) - clock.Span(now-w.armedAt); actual.For > planned.For && left > 0 {
		share := min(1, float64(left)/float64(planned.For))
		w.scaledEnd = max(w.scaledEnd, now.Add(time.Duration(share*float64(actual.For))))
	}
}

// ScaledFaultsEnd returns the instant before which Heal would cut a scaled fault short. It moves on while a fault waits for a takeover.
func (w *World) ScaledFaultsEnd() clock.Instant { return w.scaledEnd }
