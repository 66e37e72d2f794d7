package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
)

// frameRecorder records every packet of a built-in client, as raw clients do by themselves.
type frameRecorder struct {
	net.Network
	log     *history.Log
	client  int
	servers []net.Addr
	conns   *int // of the machine, over all its clients
	now     func() clock.Instant
	dialed  net.Addr
	probe   net.Conn // the open connection without a tap, which asks whether a server is read-only; or 0
	answer  string   // on it
}

// newFrameRecorder wraps the network of a client. conns counts the connections of its machine.
func newFrameRecorder(n net.Network, log *history.Log, client int, servers []net.Addr, conns *int, now func() clock.Instant) *frameRecorder {
	return &frameRecorder{Network: n, log: log, client: client, servers: servers, conns: conns, now: now}
}

// Watch returns the client in a form whose events the recorder sees.
func (r *frameRecorder) Watch(client native.Member) native.Member { return recordedClient{client, r} }

// Dial implements net.Network.
func (r *frameRecorder) Dial(to net.Addr) net.Conn {
	r.event(history.Op{Name: history.Dialing, Value: int64(slices.Index(r.servers, to) + 1), Version: int64(len(r.servers))})
	r.dialed, r.probe, r.answer = to, r.Network.Dial(to), ""
	return r.probe
}

// Send implements net.Network.
func (r *frameRecorder) Send(c net.Conn, b []byte) bool {
	if c == r.probe {
		r.event(history.Op{Name: history.ProbeAsked, Text: string(b)})
	}
	return r.Network.Send(c, b)
}

// Close implements net.Network.
func (r *frameRecorder) Close(c net.Conn) {
	r.see(net.Event{Kind: net.Closed, Conn: c})
	r.Network.Close(c)
}

// see records what happens to a probe.
func (r *frameRecorder) see(ev net.Event) {
	switch {
	case ev.Conn != r.probe:
	case ev.Kind == net.Connected:
		r.event(history.Op{Name: history.ProbeOpened})
	case ev.Kind == net.Received:
		r.answer += string(ev.Data)
		r.event(history.Op{Name: history.ProbeAnswered, Text: r.answer})
	case ev.Kind == net.Closed:
		r.probe = 0
		r.event(history.Op{Name: history.ProbeEnded})
	}
}

func (r *frameRecorder) event(op history.Op) {
	op.Client, op.Kind, op.Source = r.client, history.Event, history.FromClient
	r.log.Return(r.log.Call(r.now(), op), r.now(), history.OK, nil)
}

// recordedClient shows a frameRecorder the events of its client.
type recordedClient struct {
	native.Member
	recorder *frameRecorder
}

// NetEvent implements native.Member.
func (c recordedClient) NetEvent(now clock.Now, ev net.Event) {
	c.recorder.see(ev)
	c.Member.NetEvent(now, ev)
}

// Tap returns the tap of the connection that was dialed last.
func (r *frameRecorder) Tap() native.Tap {
	*r.conns++
	r.probe = 0
	return &frameTap{Tap: tap.New(r.log, r.client), log: r.log, frame: history.Frame{Client: r.client, Conn: *r.conns, Server: slices.Index(r.servers, r.dialed) + 1}}
}

type frameTap struct {
	*tap.Tap
	log     *history.Log
	frame   history.Frame
	out, in wire.Framer
}

// Sent implements native.Tap.
func (t *frameTap) Sent(at clock.Instant, b []byte) {
	t.record(at, history.Sent, &t.out, b)
	t.Tap.Sent(at, b)
}

// Got implements native.Tap.
func (t *frameTap) Got(at clock.Instant, b []byte) {
	t.Tap.Got(at, b)
	if t.record(at, history.Got, &t.in, b) == 0 {
		t.event(at, history.PartOfPacket)
	}
}

// Broken implements native.Tap.
func (t *frameTap) Broken(at clock.Instant) {
	t.Tap.Broken(at)
	t.event(at, history.ConnectionClosed)
}

func (t *frameTap) event(at clock.Instant, name string) {
	t.log.Return(t.log.Call(at, history.Op{Client: t.frame.Client, Kind: history.Event, Source: history.FromClient, Name: name}), at, history.OK, nil)
}

func (t *frameTap) record(at clock.Instant, way history.Direction, f *wire.Framer, b []byte) (packets int) {
	f.Feed(b)
	for packet, ok, _ := f.Next(); ok; packet, ok, _ = f.Next() { // the client itself reports bytes that are no packet
		t.frame.Way, t.frame.Bytes = way, packet
		t.log.Frame(at, t.frame)
		packets++
	}
	return packets
}
