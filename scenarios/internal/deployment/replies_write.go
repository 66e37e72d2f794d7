package deployment

import (
	"net/netip"
	"regexp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/net/capture"
)

// The files named replies*.go read from captured traffic whether a client's requests succeeded, whatever the client itself
// reported. Traffic that no decoder understands proves nothing.

// replyVerdict is what the traffic says about a write.
type replyVerdict uint8

// The verdicts.
const (
	replyUnclear   replyVerdict = iota
	replyConfirmed              // a server replied that it had succeeded
	replyRefused                // no attempt succeeded, and the last got an error
	replyMissing                // no attempt succeeded, and the last got no reply although one was due
	writeUnsent                 // the client got no further than a login or a setting
)

// replyEvidence is a verdict, and the call that shows it. replyUnclear has no call.
type replyEvidence struct {
	Verdict replyVerdict
	Call    *protocol.Call
}

// Denies reports whether the client had no reason to report success.
func (e replyEvidence) Denies() bool { return e.Verdict != replyUnclear && e.Verdict != replyConfirmed }

// Lines shows the call to people. The request and the reply are left out if they may have a secret.
func (e replyEvidence) Lines() []string {
	c := e.Call
	if c.From.Secret || c.To.Secret {
		return []string{"(the traffic with " + c.To.Name + " is not shown, because it may have a secret)"}
	}
	reply := "(no reply)"
	if e.Verdict != replyMissing && c.Reply != nil {
		reply = c.Reply.Text
	}
	return []string{"to " + c.To.Name + ": " + c.Request.Text, "from " + c.To.Name + ": " + reply}
}

// clientTraffic is the traffic of a host that makes one write at a time.
type clientTraffic struct {
	calls     []*protocol.Call // its own, in order
	datagrams []clock.Instant  // when it sent or was sent one, in order
	since     clock.Instant    // from when the capture is complete
}

// trafficOfClient decodes the traffic of the host with an address.
func trafficOfClient(c *capture.Capture, addr netip.Addr) *clientTraffic {
	client, own := &clientTraffic{}, packetsOf(c, []netip.Addr{addr}, len(c.Packets))
	client.calls = slices.DeleteFunc(protocol.Calls(own), func(call *protocol.Call) bool { return call.From.Addr != addr })
	for _, p := range own.Packets {
		if p.Kind == capture.Datagram {
			client.datagrams = append(client.datagrams, p.Sent)
		}
	}
	if c.Omitted > 0 && len(c.Packets) > 0 {
		client.since = c.Packets[0].Sent + 1
	}
	return client
}

// packetsOf returns the first packets from or to some hosts. It leaves out DNS, which a host sends to itself.
func packetsOf(c *capture.Capture, hosts []netip.Addr, most int) *capture.Capture {
	own := &capture.Capture{Hosts: c.Hosts}
	for i := 0; i < len(c.Packets) && len(own.Packets) < most; i++ {
		p := &c.Packets[i]
		if p.Kind == capture.Datagram && p.From.Addr() == p.To.Addr() {
			continue
		}
		if slices.Contains(hosts, p.From.Addr()) || slices.Contains(hosts, p.To.Addr()) {
			own.Packets = append(own.Packets, *p)
		}
	}
	return own
}

// Write returns what the client was told about the write of a number, between the start of that write and its end.
func (c *clientTraffic) Write(number string, from, until clock.Instant) replyEvidence {
	after := func(t clock.Instant) int {
		return sort.Search(len(c.calls), func(i int) bool { return c.calls[i].Request.Sent > t })
	}
	w := window{c.calls[after(from):after(until)], until}
	next, _ := slices.BinarySearch(c.datagrams, from)
	hasDatagram := next < len(c.datagrams) && c.datagrams[next] <= until
	if from < c.since || hasDatagram || slices.ContainsFunc(w.calls, isUndecoded) {
		return replyEvidence{}
	}
	if attempts := w.attemptsAt(number); len(attempts) > 0 {
		return w.judge(attempts)
	}
	// The number may be encoded, so any request for data may be the write, and none is known to be.
	attempts := w.where(isForData)
	if len(attempts) == 0 {
		return w.unsent()
	}
	if e := w.judge(attempts); e.Denies() {
		return e
	}
	return replyEvidence{}
}

func isUndecoded(c *protocol.Call) bool { return !c.Decoded }

func isForData(c *protocol.Call) bool {
	return c.Effect == protocol.Reads || c.Effect == protocol.Writes
}

// window is the decoded calls of a span of time. A reply that arrives after it does not count.
type window struct {
	calls []*protocol.Call
	until clock.Instant
}

// where returns the indexes of the calls that fit.
func (w window) where(fits func(*protocol.Call) bool) (indexes []int) {
	for i, c := range w.calls {
		if fits(c) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// attemptsAt returns the calls that have a number. It may be in the reply, since a client can verify a write by reading.
func (w window) attemptsAt(number string) []int {
	pattern := regexp.MustCompile(`(^|\D)` + regexp.QuoteMeta(number) + `(\D|$)`)
	has := func(m *protocol.Message) bool {
		return m != nil && (pattern.MatchString(m.Text) || pattern.Match(m.Bytes))
	}
	return w.where(func(c *protocol.Call) bool { return isForData(c) && (has(&c.Request) || has(c.Reply)) })
}

// judge returns the evidence of the last attempt. That denies the write only if all the others do.
func (w window) judge(attempts []int) (last replyEvidence) {
	allDeny := true
	for n, i := range attempts {
		last = w.settle(i)
		mayHaveMetItself := n > 0 && w.calls[i].Answer == protocol.Conflict
		allDeny = allDeny && last.Denies() && !mayHaveMetItself
	}
	if last.Denies() && !allDeny {
		return replyEvidence{}
	}
	return last
}

// settle returns the evidence of a call or, if that is part of a transaction, of the transaction's end.
func (w window) settle(i int) replyEvidence {
	first := w.calls[i]
	if e := w.replyTo(first); first.Answer != protocol.Pending || e.Denies() {
		return e
	}
	var failure replyEvidence
	for _, c := range w.calls[i+1:] {
		switch e := w.replyTo(c); {
		case c.Stream != first.Stream:
		case e.Denies():
			failure = e
		case c.Answer == protocol.RolledBack:
			return failure
		case c.Answer == protocol.Pending, c.Effect == protocol.Routine && failure.Denies():
		case failure.Denies(): // the transaction may have survived that error
			return replyEvidence{}
		default:
			return e
		}
	}
	return failure
}

func (w window) replyTo(c *protocol.Call) replyEvidence {
	switch {
	case c.OneWay:
	case c.Reply == nil || c.Reply.Began > w.until:
		return replyEvidence{replyMissing, c}
	case c.Answer == protocol.Accepted:
		return replyEvidence{replyConfirmed, c}
	case c.Answer == protocol.Refused || c.Answer == protocol.Conflict:
		return replyEvidence{replyRefused, c}
	}
	return replyEvidence{}
}

// unsent is for a window without a request for data. It shows the call at which the client stopped.
func (w window) unsent() replyEvidence {
	for _, c := range slices.Backward(w.calls) {
		switch e := w.replyTo(c); {
		case e.Denies():
			return e
		case !c.OneWay && c.Closed <= w.until:
			return replyEvidence{writeUnsent, c}
		}
	}
	return replyEvidence{}
}
