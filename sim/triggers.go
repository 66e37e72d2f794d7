package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// triggerCounts says how often each trigger has happened in the time for faults, whether or not a fault waits for it.
type triggerCounts struct {
	// serversFrom leaves out what a server does only while it starts, which is over before the first fault.
	serversFrom time.Duration
	counts      map[tallied]int // server 0 stands for any host
}

// CountTriggers must precede Arm. The counts of single servers begin at a time after that.
func (w *World) CountTriggers(serversFrom time.Duration) {
	w.triggers = &triggerCounts{serversFrom: serversFrom, counts: map[tallied]int{}}
}

// TriggerCount returns how often an event has happened at a server, or at any host if that is 0.
func (w *World) TriggerCount(event string, server int) int {
	if w.triggers == nil {
		return 0
	}
	return w.triggers.counts[tallied{server, event}]
}

// countsTriggers reports whether the crash points of a host are being counted.
func (w *World) countsTriggers(host fault.End) bool {
	return w.triggers != nil && !w.healed && host.Kind == "server"
}

func (w *World) countTrigger(event string, host fault.End, now clock.Instant) {
	if w.triggers == nil || w.healed {
		return
	}
	w.triggers.counts[tallied{0, event}]++
	if host.Kind == "server" && now >= w.armedAt.Add(w.triggers.serversFrom) {
		w.triggers.counts[tallied{host.Index, event}]++
	}
}
