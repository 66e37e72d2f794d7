package reports

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/capture"
)

// isWait reports whether the finding is that a program waits for ever.
func (n *narrator) isWait() bool {
	return slices.ContainsFunc(n.proof, func(f *history.Fact) bool {
		awaited := f.Kind == history.ProgressAwaited || f.Kind == factkind.FlowsAwaited || f.Kind == factkind.PropertiesAwaited
		return awaited || isHang(f)
	})
}

// clientTraffic returns the connections that the clients of a finding were slow to replace, each with its last call, and the
// last calls of a client that waits.
func (n *narrator) clientTraffic() (events []event) {
	const lastCalls = 2
	var calls []*protocol.Call
	for _, lost := range n.lostConnections() {
		events = append(events, n.eventBetween(lost.client, lost.stop.At, n.words.lostText(lost)))
		calls = append(calls, tail(n.callsBefore(lost.client, lost.stop.At), 1)...)
	}
	for _, client := range sorting.Keys(n.clients) {
		if client > 0 && n.isWait() {
			calls = append(calls, tail(n.callsBefore(client, n.endOfStory()), lastCalls)...)
		}
	}
	for _, c := range calls {
		events = append(events, n.callEvent(c, false))
	}
	return withRank(decisive, events)
}

// callsBefore returns those that a client sent before an instant, without pings and the like.
func (n *narrator) callsBefore(client int, end clock.Instant) []*protocol.Call {
	return slices.DeleteFunc(slices.Clone(n.calls), func(c *protocol.Call) bool {
		return c.From.Process != client || c.Request.Sent >= end || c.Effect == protocol.Routine
	})
}

// lostConnection is one that a client had when its server stopped.
type lostConnection struct {
	client   int
	stop     *history.Fact
	redialed clock.Instant // may be clock.Never
}

// slowRedial is longer than a client needs that has noticed the loss, and tries to reconnect.
const slowRedial = 3 * time.Second

// lostConnections returns, for each client of the finding, the last one that it was slow to replace. See missingReconnects
// for an outage.
func (n *narrator) lostConnections() (all []lostConnection) {
	if n.traffic == nil || n.traffic.Omitted > 0 || n.topic != aboutProgram || n.isOutage() {
		return nil
	}
	for _, client := range n.traffic.Hosts {
		if client.Process <= 0 || !n.clients[client.Process] {
			continue
		}
		for i := range slices.Backward(n.log.Facts) {
			if lost, ok := n.lostAt(client, &n.log.Facts[i]); ok {
				all = append(all, lost)
				break
			}
		}
	}
	return all
}

func (n *narrator) lostAt(client capture.Host, stop *history.Fact) (lostConnection, bool) {
	lost := lostConnection{client: client.Process, stop: stop, redialed: clock.Never}
	i := slices.IndexFunc(n.traffic.Hosts, func(h capture.Host) bool { return h.Process < 0 && h.Process == processOf(stop) })
	if !isKill(stop) || stop.Seq > n.to || i < 0 {
		return lost, false
	}
	server, end := n.traffic.Hosts[i], n.endOfStory()
	dialed, closed := n.lastConnection(client, server, stop.At)
	if dialed == clock.Never || closed < stop.At || n.stopAfter(server.Process, dialed) != stop {
		return lost, false
	}
	for _, p := range n.traffic.Packets {
		dials := p.Kind == capture.SYN && p.From.Addr() == client.Addr
		if dials && stop.At <= p.Sent && p.Sent <= end {
			lost.redialed = min(lost.redialed, p.Sent)
		}
	}
	return lost, min(lost.redialed, end).Sub(stop.At) >= slowRedial && n.stopAfter(client.Process, dialed) == nil
}

func (w wording) lostText(lost lostConnection) string {
	text := "loses its connection to " + w.log.HostName(processOf(lost.stop))
	if lost.redialed == clock.Never {
		return text + ", and never dials again"
	}
	return text + ", and does not dial again until " + lost.redialed.String()
}

// serverDisks returns what the servers lost and read on their disks. That is only in the long form if a lost connection
// explains more: its client waits, or no client had written anything that it could now miss.
func (n *narrator) serverDisks() []event {
	unrelated := slices.ContainsFunc(n.lostConnections(), func(lost lostConnection) bool {
		return n.isWait() || !slices.ContainsFunc(n.calls, func(c *protocol.Call) bool {
			return c.From.Process > 0 && c.Request.Sent < lost.stop.At && (!c.Decoded || c.Effect == protocol.Writes)
		})
	})
	events := slices.Concat(n.diskContext(), n.recoveryReads())
	if unrelated {
		return withRank(folded, events)
	}
	return events
}
