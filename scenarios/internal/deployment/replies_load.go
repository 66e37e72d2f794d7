package deployment

import (
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/net/capture"
)

// firstPackets is enough to see that most loads work, so a run that passes decodes no more.
const firstPackets = 100

// onlyErrorReplies reports whether it is certain that no request of some hosts has succeeded, and then returns those that got an
// error. Logins and settings count only where nothing follows them. Hosts that accept connections or use UDP do more than
// make requests, so nothing is certain of them.
func onlyErrorReplies(c *capture.Capture, hosts []netip.Addr) (refused []replyEvidence, certain bool) {
	if c.Omitted > 0 || beginsWell(protocol.Calls(packetsOf(c, hosts, firstPackets))) {
		return nil, false
	}
	own := packetsOf(c, hosts, len(c.Packets))
	doesMore := func(p capture.Packet) bool {
		return p.Kind == capture.Datagram || p.Kind == capture.SYNACK && slices.Contains(hosts, p.From.Addr())
	}
	if slices.ContainsFunc(own.Packets, doesMore) {
		return nil, false
	}
	w := window{protocol.Calls(own), clock.Never}
	if slices.ContainsFunc(w.calls, isUndecoded) {
		return nil, false
	}
	requests := w.where(isRequest)
	if len(requests) == 0 {
		requests = w.lastOfEachConnection()
	}
	for _, i := range requests {
		e := w.settle(i)
		if !e.Denies() {
			return nil, false
		}
		if e.Verdict == replyRefused {
			refused = append(refused, e)
		}
	}
	return refused, true
}

func isRequest(c *protocol.Call) bool { return isForData(c) || c.Ping }

// beginsWell reports whether the start of the traffic shows a request that may have succeeded. Its last calls may be cut off.
func beginsWell(calls []*protocol.Call) bool {
	w := window{calls, clock.Never}
	return slices.ContainsFunc(calls, func(c *protocol.Call) bool {
		if !c.Decoded {
			return c.Reply != nil || c == calls[0] && len(calls) > firstPackets/4
		}
		return isRequest(c) && w.settle(slices.Index(calls, c)).Verdict == replyConfirmed
	})
}

// lastOfEachConnection leaves out the calls with which a client cleans up after an error.
func (w window) lastOfEachConnection() []int {
	last := map[uint32]*protocol.Call{}
	for _, c := range w.calls {
		if c.Reply != nil && c.Answer != protocol.RolledBack {
			last[c.Stream] = c
		}
	}
	return w.where(func(c *protocol.Call) bool { return last[c.Stream] == c })
}
