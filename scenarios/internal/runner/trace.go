package runner

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// record adds the event that is about to fire to the trace.
func (w *world) record(r kernel.Record, what string) {
	site := w.sim.Kernel.Site()
	w.trace = append(w.trace, outcome.TraceEvent{
		Event: r.Number, At: microseconds(r.At), Actor: r.Actor, What: what, Disk: site.Disk,
		Packet: outcome.Packet{From: site.From, To: site.To, Sent: microseconds(site.Sent), Bytes: site.Bytes},
	})
}

// recordLogLine attaches what a guest logs to the latest event, so that a trace keeps one entry per event.
func (w *world) recordLogLine(process, line string) {
	if n := len(w.trace); n > 0 {
		w.trace[n-1].Logged = append(w.trace[n-1].Logged, fmt.Sprintf("%v  %-18s logs %q", w.now(), process, line))
	}
}

func microseconds(at clock.Instant) clock.Instant { return at - at%clock.Instant(time.Microsecond) }

func traceLines(events []outcome.TraceEvent) (lines []string) {
	for _, e := range events {
		lines = append(lines, e.String())
	}
	return lines
}
