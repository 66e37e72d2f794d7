package realrun

import (
	"encoding/binary"
	"net"
	"net/netip"
	"regexp"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// bridge continues a client's real connection from its simulated host. It passes on whole packets, so that it can add pings.
type bridge struct {
	process *process
	client  *link
	socket  *socket.Socket

	requests, replies []byte   // the beginnings of packets
	unsent            [][]byte // that the socket has not taken yet
	opened, greeted   bool     // the first packet has passed, in each direction
	isText            bool     // the client has sent a four-letter word, or something else that is no packet
	hungUp, shut      bool     // the client will send no more, and the server has been told

	timeout     time.Duration // of the session; 0 without one
	sent, heard clock.Instant
	soothed     time.Time // see keepWaiting
}

func newBridge(p *process, server int, c net.Conn) *bridge {
	b := &bridge{process: p, client: p.run.newLink(c), heard: p.run.now}
	b.socket, _ = p.Sockets.Open(socket.Inet, socket.Stream) // which it supports
	b.socket.Connect(socket.IPAddr(netip.AddrPortFrom(netip.MustParseAddr(sim.ServerHost(server)), uint16(record.ZooKeeperPort))))
	b.client.read(b.fromClient, func() { b.hungUp = true })
	return b
}

// cutPacket removes the first packet from a buffer. It returns nil if that is incomplete.
func cutPacket(buffer *[]byte) (first []byte) {
	if b := *buffer; len(b) >= 4 && uint64(len(b)-4) >= uint64(binary.BigEndian.Uint32(b)) {
		n := 4 + int(binary.BigEndian.Uint32(b))
		first, *buffer = b[:n:n], b[n:]
	}
	return first
}

func (b *bridge) fromClient(data []byte) {
	b.sent = b.process.run.now
	b.isText = b.isText || !b.opened && len(b.requests) == 0 && data[0] != 0
	if b.isText {
		b.unsent = append(b.unsent, data)
		return
	}
	b.requests = append(b.requests, data...)
	for p := cutPacket(&b.requests); p != nil; p = cutPacket(&b.requests) {
		if !b.opened {
			hello, _ := wire.DecodeConnectRequest(p[4:]) // the server refuses a malformed one
			b.opened, b.timeout = true, time.Duration(hello.TimeoutMillis)*time.Millisecond
		}
		b.unsent = append(b.unsent, p)
	}
}

// simulatedHost matches the addresses that words such as cons list.
var simulatedHost = regexp.MustCompile(`\b10\.0\.\d+\.\d+:`)

func (b *bridge) fromServer(data []byte) {
	b.heard = b.process.run.now
	if b.isText {
		b.client.send(simulatedHost.ReplaceAll(data, []byte("127.0.0.1:")))
		return
	}
	b.replies = append(b.replies, data...)
	for p := cutPacket(&b.replies); p != nil; p = cutPacket(&b.replies) {
		if !b.greeted {
			p = b.greet(p)
		}
		b.client.send(p)
	}
}

// debuggedTimeout is what a debugged client is told, so that its library does not give up during a breakpoint. Curator
// multiplies it by 100, in 32 bits.
const debuggedTimeout = 5 * time.Hour

func (b *bridge) greet(p []byte) []byte {
	welcome, _ := wire.DecodeConnectResponse(p[4:]) // the client refuses a malformed one
	b.greeted, b.sent, b.timeout = true, b.heard, time.Duration(welcome.TimeoutMillis)*time.Millisecond
	if !b.process.isDebugged() || b.timeout <= 0 {
		return p
	}
	welcome.TimeoutMillis = int32(debuggedTimeout.Milliseconds())
	return packet(welcome.Encode)
}

// settle moves the bytes that can move, and reports whether the connection has ended.
func (b *bridge) settle() (ended bool) {
	b.watchSilence()
	b.flush()
	switch {
	case b.hungUp && !b.isText && (len(b.unsent) == 0 || !b.greeted):
		b.client.close()
	case b.hungUp && len(b.unsent) == 0 && !b.shut: // nc still waits for its answer
		b.shut = true
		b.socket.Shutdown(socket.ShutWrite)
	}
	for buffer := b.process.run.buffer; !b.client.closed; {
		switch m, errno := b.socket.Receive(buffer, false); {
		case errno == syscall.EAGAIN:
			return false
		case errno != 0:
			b.client.reset()
		case m.N == 0:
			b.client.close()
		default:
			b.fromServer(buffer[:m.N])
		}
	}
	b.socket.Close()
	return true
}

func (b *bridge) flush() {
	for len(b.unsent) > 0 {
		n, _ := b.socket.Send(b.unsent[0], socket.Addr{}) // Receive shows that the connection has ended
		if n < len(b.unsent[0]) {
			b.unsent[0] = b.unsent[0][n:]
			return
		}
		b.unsent = b.unsent[1:]
	}
}

// watchSilence relies on what all client libraries do: they ping after a third of the session, and give up after two thirds.
func (b *bridge) watchSilence() {
	switch p, now := b.process, b.process.run.now; {
	case b.timeout <= 0 || b.hungUp:
	case p.paused:
		b.sent = now
	case p.isDebugged():
		b.actForLibrary(now)
	case !b.greeted:
	case p.run.debugger.holds():
		b.keepWaiting()
	case now.Sub(b.sent) > b.timeout*9/10 && !p.told:
		p.run.disturb("client %d was silent for most of its session, without a fault", p.Client)
	}
}

// actForLibrary keeps the timers of a debugged client, on the clock that stops at a breakpoint.
func (b *bridge) actForLibrary(now clock.Instant) {
	switch {
	case now.Sub(b.heard) > b.timeout*2/3:
		b.client.close()
	case b.greeted && now.Sub(b.sent) > b.timeout/3:
		b.sent, b.unsent = now, append(b.unsent, packet((&wire.Request{Xid: wire.XidPing, Op: wire.OpPing}).Encode))
	}
}

// keepWaiting answers pings for the servers, which are paused while another client is at a breakpoint.
func (b *bridge) keepWaiting() {
	if time.Since(b.soothed) > b.timeout/8 {
		var pong wire.Reply
		pong.Xid, b.soothed = wire.XidPing, time.Now()
		b.client.send(packet(func(e *wire.Encoder) { pong.Encode(e, wire.OpPing) }))
	}
}
