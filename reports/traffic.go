package reports

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/chain"
)

const (
	// maxChain is how many calls have the rank decisive.
	maxChain = 14
	// maxAnchors bounds the evidence that is followed. The tenth lost value went the way of the first.
	maxAnchors = 4
)

// hasTraffic reports whether the finding has a capture.
func (f Finding) hasTraffic() bool {
	return f.Outcome != nil && f.Outcome.History != nil && len(f.Outcome.History.Traffic) > 0
}

// trafficGaps says what the capture lacks.
func (f Finding) trafficGaps() (gaps []string) {
	if !f.hasTraffic() {
		return nil
	}
	decoded := f.traffic()
	c, err := decoded.capture, decoded.err
	if err != nil {
		return []string{fmt.Sprintf("%s is ignored (%v)", pcapng.File, err)}
	}
	if c.Omitted > 0 && len(c.Packets) > 0 {
		gaps = append(gaps, fmt.Sprintf("%s is cut to the time from %s to %s (%s omitted)",
			pcapng.File, c.Packets[0].Sent, c.Packets[len(c.Packets)-1].Sent, printable.Count(c.Omitted, "packet")))
	}
	if slices.ContainsFunc(c.Hosts, func(h capture.Host) bool { return h.Secret }) {
		gaps = append(gaps, "no payload is kept of a role that gets a secret from your environment or an env file")
	}
	return gaps
}

// readTraffic decodes the capture. A history with ZooKeeper's requests has them in a better form, and lacks only the calls
// between its clients.
func (n *narrator) readTraffic(f Finding) {
	decoded := f.traffic() // trafficGaps reports an error
	switch {
	case decoded.capture == nil:
	case n.custom:
		n.traffic, n.calls, n.peerCalls = decoded.capture, n.withoutZooKeeper(decoded), nil
	case len(n.peerCalls) == 0:
		n.peerCalls = decoded.peerCalls
	}
}

// zooKeeperPort is the one on which the simulated ensemble serves its clients.
const zooKeeperPort = 2181

// withoutZooKeeper leaves out the calls that the history has as ZooKeeper's requests, and those within the ensemble.
func (n *narrator) withoutZooKeeper(d *decodedTraffic) []*protocol.Call {
	if !n.index.ZooKeeper {
		return d.calls
	}
	streams, ensemble := map[uint32]bool{}, map[netip.Addr]bool{}
	for i := range d.capture.Packets {
		if p := &d.capture.Packets[i]; p.FromDialer && p.To.Port() == zooKeeperPort {
			streams[p.Stream], ensemble[p.To.Addr()] = true, true
		}
	}
	return slices.DeleteFunc(slices.Clone(d.calls), func(c *protocol.Call) bool {
		isRecorded := streams[c.Stream] && len(n.index.Sessions(c.From.Process))+len(n.index.Sessions(c.To.Process)) > 0
		return isRecorded || ensemble[c.From.Addr] && ensemble[c.To.Addr] && !c.Decoded
	})
}

// anchors returns the events of the evidence that traffic can explain.
func (n *narrator) anchors() (all []chain.Anchor) {
	for _, f := range n.proof {
		if f.Guest != nil && f.Guest.Failure != nil {
			all = append(all, chain.Anchor{Process: f.Client, From: n.startBefore(f.Client, f.Seq), Until: f.At, Failure: true, Message: n.said(f)})
		}
	}
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if !n.evidence[op.Call] || op.Kind == history.Note {
			continue
		}
		a := chain.Anchor{Process: op.Client, From: op.CallAt, Until: op.ReturnAt, Value: opname.Written(op)}
		if op.Kind == edn.RegisterRead {
			a.Read = op.Text
		}
		a.Alone = len(n.transactions) > 0 || op.Kind == history.Probe // a cycle names its conflicts, and an outage has none
		if op.Return == 0 {
			a.Until = clock.Never
		}
		if a.From == a.Until { // a declaration, which follows the calls that it is based on
			a.From, a.Failure = n.startBefore(op.Client, op.Call), true
		}
		all = append(all, a)
	}
	if len(all) > maxAnchors {
		all = append(all[:maxAnchors-1], all[len(all)-1])
	}
	return all
}

// said returns the message of a failure, and the lines of its process that are evidence.
func (n *narrator) said(failure *history.Fact) string {
	lines := []string{failure.Guest.Failure.Message}
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; n.evidence[op.Call] && op.Kind == history.Note && op.Client == failure.Client {
			lines = append(lines, op.Name)
		}
	}
	return strings.Join(lines, "\n")
}

// startBefore returns when the incarnation began that a process has at a position.
func (n *narrator) startBefore(process int, pos uint64) (at clock.Instant) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Seq < pos && isStart(f) && processOf(f) == process {
			at = f.At
		}
	}
	return at
}

// chainEvents returns the calls that led to the violation.
func (n *narrator) chainEvents() (events []event) {
	links := chain.Follow(n.calls, append(n.anchors(), n.itemAnchors()...))
	for i, l := range links {
		e := n.callEvent(l.Call, l.InReply)
		e.Remark, e.rank = linkRemark(l), n.linkRank(i, l)
		switch {
		case l.Reason == chain.Nearby || e.pos > n.to:
			e.rank = folded
		case l.Value != "" && !l.InReply && !n.outlastsDisk(l, links):
			e.Block = n.diskAfter(l.Call)
		case l.Reason == chain.Own:
			e.Block = n.silentPeers(l.Call)
		}
		events = append(events, e)
	}
	return events
}

// outlastsDisk reports whether the disk of a server has no part in the fate of a call's value: a write took the value out before the
// server's next stop, or the server returned it after that.
func (n *narrator) outlastsDisk(l *chain.Link, links []*chain.Link) bool {
	stop := n.stopAfter(l.To.Process, l.Request.Arrived)
	return l.Decoded && stop != nil && slices.ContainsFunc(links, func(o *chain.Link) bool {
		if o.To != l.To || o.Of != l.Of || o.Reply == nil {
			return false
		}
		if o.Reply.Sent > stop.At {
			return o.InReply
		}
		return o.Removes || o.InReply && o.Effect == protocol.Writes
	})
}

func linkRemark(l *chain.Link) string {
	switch {
	case l.Value != "":
		return "contains " + name(l.Value)
	case l.Removes:
		return "may remove " + name(l.Of)
	case l.Object.Value != "":
		return "also touches that row of " + name(l.Object.Name)
	case l.Object.Name != "":
		return "also touches " + name(l.Object.Name)
	}
	return ""
}

// callEvent places a call where its request arrived, so that a server's requests are in the order in which it got them.
func (n *narrator) callEvent(c *protocol.Call, atReply bool) event {
	at := c.Request.Arrived
	switch {
	case atReply:
		at = c.Reply.Sent
	case at == clock.Never:
		at = c.Request.Sent
	}
	text := "-> " + n.log.HostName(c.To.Process) + ": " + c.Request.Text
	if c.Reply != nil {
		text += " => " + c.Reply.Text
	}
	if fate := n.fate(c, at); len(fate) > 0 {
		text += " [" + strings.Join(fate, "; ") + "]"
	}
	e := n.eventBetween(c.From.Process, at, text)
	healed := slices.ContainsFunc(n.log.Facts, func(f history.Fact) bool { return f.Kind == history.Healed && f.At <= at })
	if c.From.Process == 0 && !healed { // the probe has not begun, so it is a step of the start or an action
		e.Who = name(c.From.Name)
	}
	e.Stack = stackOfCall(n.log, c)
	e.call, e.Target, e.Refused = c, actor.Process(c.To.Process), c.Failed
	return e
}

// eventBetween returns an event that the history has no record of. It precedes the records of its instant.
func (n *narrator) eventBetween(process int, at clock.Instant, text string) event {
	return event{pos: n.positionBefore(at), between: true, rank: nearby, Step: processStep(process, at, text)}
}

// fate says what was late or lost of a call that is shown at an instant.
func (n *narrator) fate(c *protocol.Call, at clock.Instant) (all []string) {
	const noticeable = 10 * time.Millisecond
	if at.Sub(c.Request.Sent) >= noticeable {
		all = append(all, "sent at "+c.Request.Sent.String())
	}
	switch {
	case c.Request.Began == clock.Never:
		all = append(all, "never delivered")
	case c.Request.Arrived == clock.Never:
		all = append(all, "only its start is delivered")
	case c.Reply == nil && c.OneWay:
	case c.Reply == nil && c.Closed != clock.Never:
		all = append(all, "the connection ends at "+c.Closed.String()+" without a reply")
	case c.Reply == nil && n.traffic.Omitted > 0:
		all = append(all, "no reply in the capture")
	case c.Reply == nil:
		all = append(all, "no reply")
	case c.Reply.Arrived == clock.Never && c.Reply.Began != clock.Never:
		all = append(all, "only the start of the reply is delivered")
	case c.Reply.Arrived == clock.Never:
		all = append(all, "the reply is never delivered")
		if stop := n.stopAfter(c.From.Process, c.Request.Sent); stop != nil && stop.At <= c.Reply.Sent.Add(long) {
			all = append(all, "the process that asked stopped at "+stop.At.String())
		}
	case c.Reply.Arrived.Sub(at) >= noticeable:
		all = append(all, "the reply arrives at "+c.Reply.Arrived.String())
	}
	return all
}

// silentPeers says so if a replica answered a call without having heard from another since the call arrived.
func (n *narrator) silentPeers(c *protocol.Call) string {
	if c.Reply == nil || n.roleOf(c.To.Process) == "" {
		return ""
	}
	var heard clock.Instant
	for _, h := range n.traffic.Hosts {
		if h == c.To || n.roleOf(h.Process) != n.roleOf(c.To.Process) {
			continue
		}
		for i := range n.traffic.Packets {
			if p := &n.traffic.Packets[i]; p.Length > 0 && p.From.Addr() == h.Addr && p.To.Addr() == c.To.Addr && p.Arrived <= c.Reply.Sent {
				heard = max(heard, p.Arrived)
			}
		}
	}
	if heard == 0 || heard >= c.Request.Arrived {
		return ""
	}
	return fmt.Sprintf("%s replies at %s; it last heard from another server of its role at %s", n.log.HostName(c.To.Process), c.Reply.Sent, heard)
}

// roleOf returns the role of a server, or "" for another process.
func (n *narrator) roleOf(process int) string {
	if server := -process; 1 <= server && server <= len(n.serverRoles) {
		return n.serverRoles[server-1]
	}
	return ""
}
