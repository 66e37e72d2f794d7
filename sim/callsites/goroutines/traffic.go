package goroutines

import (
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/net/capture"
)

// Connection is one that a Go program has dialed, in a protocol other than ZooKeeper's.
type Connection struct {
	from, to capture.Host
	stream   uint32
	heard    clock.Instant // when the program last read from it
}

// traffic is what Go programs wrote to and read from such connections.
type traffic struct {
	packets capture.Recorder
	hosts   []capture.Host
	writes  map[write]author
}

// write identifies the bytes that were sent on a stream at an instant.
type write struct {
	stream uint32
	at     clock.Instant
}

type author struct {
	lines    []recorded.Line
	inferred bool // another goroutine wrote for it
}

// Dialed returns a new connection.
func (t *Tracker) Dialed(from, to capture.Host) *Connection {
	for _, h := range []capture.Host{from, to} {
		if !slices.Contains(t.traffic.hosts, h) {
			t.traffic.hosts = append(t.traffic.hosts, h)
		}
	}
	return &Connection{from: from, to: to, stream: t.traffic.packets.NewStream()}
}

// Transferred keeps the bytes that a program has written or read, in their order. It precedes the Observe of its instant.
func (t *Tracker) Transferred(c *Connection, at clock.Instant, data []byte, written bool) {
	p := capture.Packet{Stream: c.stream, FromDialer: written, Sent: at, Data: data}
	p.From, p.To = netip.AddrPortFrom(c.from.Addr, 0), netip.AddrPortFrom(c.to.Addr, 0)
	if !written {
		p.From, p.To, c.heard = p.To, p.From, at
	}
	t.traffic.packets.Arrived(t.traffic.packets.Sent(p), len(data), at)
}

// Sent finds the caller for whom a goroutine has written to a connection.
func (t *Tracker) Sent(c *Connection, at clock.Instant, writer *Stack) {
	by := author{lines: writer.writtenBy()}
	if len(by.lines) == 0 && c.from.Process > 0 {
		callers := t.callers(c.from.Process, func(g *goroutine) bool { return g.since == at && g.Stack.awaitsReply(writer.library()) })
		for _, g := range callers {
			g.awaits = c
		}
		by = author{sharedLines(callers), true}
	} else {
		for _, g := range t.callers(c.from.Process, func(g *goroutine) bool { return slices.Equal(g.Stack.own, by.lines) }) {
			g.awaits = c
		}
	}
	if t.traffic.writes == nil {
		t.traffic.writes = map[write]author{}
	}
	if other, has := t.traffic.writes[write{c.stream, at}]; has && !slices.Equal(other.lines, by.lines) {
		by.lines = nil
	}
	t.traffic.writes[write{c.stream, at}] = by
}

// annotateCalls decodes the traffic. A caller that was inferred counts only if its process made no other call at that instant.
func (t *Tracker) annotateCalls(a *recorded.Annotations) {
	type moment struct {
		process int
		at      clock.Instant
	}
	calls, made := protocol.Readable(t.traffic.packets.View(t.traffic.hosts)), map[moment]int{}
	for _, c := range calls {
		made[moment{c.From.Process, c.Request.Sent}]++
	}
	for _, c := range calls {
		call, by := c.Record(), t.traffic.writes[write{c.Stream, c.Request.Sent}]
		if !c.OneWay && (!by.inferred || made[moment{call.From, call.Sent}] == 1) {
			call.Stack = t.store.Keep(a, by.lines)
		}
		a.Calls = append(a.Calls, call)
	}
}
