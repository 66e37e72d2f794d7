package reports

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/net/capture"
)

// failedRequests returns the first call between each two hosts that got an error or no reply. Only those of a process
// that failed, or in an outage, are likely to matter.
func (n *narrator) failedRequests() (events []event) {
	const most, shown = 20, 3
	ready, end, outage, room := n.log.ReadyAt(), n.endOfStory(), n.isOutage(), shown
	seen := map[history.Link]bool{}
	for _, c := range n.calls {
		link := history.Link{From: c.From.Process, To: c.To.Process}
		unanswered := !c.OneWay && c.Effect != protocol.Routine && (c.Reply == nil || c.Reply.Began == clock.Never)
		if !c.Failed && !unanswered || c.Request.Sent < ready || c.Request.Sent >= end || seen[link] || len(events) == most {
			continue
		}
		seen[link] = true
		e := n.callEvent(c, false)
		concerned := outage && link.From < 0 || n.topic == aboutProgram && n.clients[link.From] && unanswered
		if concerned && room > 0 && e.pos <= n.to {
			room--
		} else {
			e.rank = folded
		}
		events = append(events, e)
	}
	return events
}

// missingReconnects returns, for an outage, the processes that had a connection to a server when it stopped, and have not
// dialed it since.
func (n *narrator) missingReconnects() (events []event) {
	if n.traffic == nil || n.traffic.Omitted > 0 || !n.isOutage() {
		return nil
	}
	end := n.endOfStory()
	for _, server := range n.traffic.Hosts {
		for _, h := range n.traffic.Hosts {
			if h == server || h.Process == 0 || server.Process >= 0 || n.isDown(server.Process) {
				continue
			}
			dialed, closed := n.lastConnection(h, server, end)
			stop, back := n.stopAfter(server.Process, dialed), n.startBefore(server.Process, n.to)
			if stop == nil || closed < stop.At || back < stop.At || n.stopAfter(h.Process, dialed) != nil {
				continue
			}
			e := n.eventBetween(h.Process, end, fmt.Sprintf("has not dialed %[1]s since %[2]s, although %[1]s stopped at %[3]s and runs again since %[4]s",
				n.log.HostName(server.Process), dialed, stop.At, back))
			events = append(events, e)
		}
	}
	return withRank(decisive, events)
}

// lastConnection returns when a host last dialed another before an instant, and when either closed that connection.
// Both may be clock.Never.
func (n *narrator) lastConnection(from, to capture.Host, before clock.Instant) (dialed, closed clock.Instant) {
	var stream uint32
	dialed, closed = clock.Never, clock.Never
	for i := range n.traffic.Packets {
		switch p := &n.traffic.Packets[i]; {
		case p.Kind == capture.SYN && p.From.Addr() == from.Addr && p.To.Addr() == to.Addr && p.Sent <= before:
			stream, dialed, closed = p.Stream, p.Sent, clock.Never
		case p.Stream == stream && (p.Kind == capture.FIN || p.Kind == capture.RST):
			closed = min(closed, p.Sent)
		}
	}
	return dialed, closed
}

// isOutage reports whether the finding is that the service does not recover.
func (n *narrator) isOutage() bool {
	return slices.ContainsFunc(n.proof, func(f *history.Fact) bool { return f.Kind == history.RecoveryOverdue }) || n.hasEvidence(history.Probe)
}

// endOfStory returns the time of the last evidence, or clock.Never.
func (n *narrator) endOfStory() clock.Instant {
	if at := n.instantOf(n.to); at > 0 {
		return at
	}
	return clock.Never
}
