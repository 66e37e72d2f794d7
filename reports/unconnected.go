package reports

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/capture"
)

// neverConnected returns a sentence about the first client of the evidence that had no connection up to the violation, or "".
// Whatever it failed to do then follows from that. A panic has its own stack, which says more.
func (n *narrator) neverConnected(f Finding) string {
	if n.topic != aboutProgram || len(n.stack) > 0 || n.race != nil || n.cause.Unconnected != nil {
		return ""
	}
	for _, client := range sorting.Keys(n.clients) {
		if client <= 0 || n.hasConnected(client) {
			continue
		}
		c := f.traffic().capture
		if isRecorded := n.index.ZooKeeper || c != nil && c.Omitted == 0 && len(c.Packets) > 0; !isRecorded || hasCarriedData(c, client) {
			continue
		}
		who := n.log.HostName(client)
		for _, dial := range slices.Backward(n.log.Facts) {
			if dial.Kind == history.Dialed && dial.Client == client && dial.Seq <= n.to {
				return fmt.Sprintf("%s never opened a connection: its last attempt, to %s, failed (%s).\n", who, name(dial.Guest.Address), name(dial.Guest.Error))
			}
		}
		return who + " never opened a connection.\n"
	}
	return ""
}

// hasConnected reports whether the history has a dial that succeeded, a request or a call of a client.
func (n *narrator) hasConnected(client int) bool {
	dialed := func(f history.Fact) bool {
		return f.Kind == history.Dialed && f.Client == client && f.Guest.Error == ""
	}
	asked := func(op history.Op) bool { return op.Client == client && op.Kind == history.Wire }
	called := func(c recorded.Call) bool { return c.From == client || c.To == client }
	return slices.ContainsFunc(n.log.Facts, dialed) || slices.ContainsFunc(n.log.Ops, asked) || slices.ContainsFunc(n.peerCalls, called)
}

// hasCarriedData reports whether a capture, which may be nil, has data from or to a process.
func hasCarriedData(c *capture.Capture, process int) bool {
	return c != nil && slices.ContainsFunc(c.Hosts, func(h capture.Host) bool {
		return h.Process == process && slices.ContainsFunc(c.Packets, func(p capture.Packet) bool {
			return p.Length > 0 && (p.From.Addr() == h.Addr || p.To.Addr() == h.Addr)
		})
	})
}
