package clienttest_test

import (
	"encoding/binary"
	"io"
	stdnet "net"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// proxy stands between a client and servers over TCP. It implements clienttest.Edge.
type proxy struct {
	listener stdnet.Listener
	targets  []string
	working  sync.WaitGroup

	mu       sync.Mutex
	next     int
	pairs    map[*pair]bool
	released chan struct{} // nil: nothing is held
	lose     bool
	closed   bool
}

// pair is one connection of the client, and that to a server.
type pair struct{ client, server stdnet.Conn }

func (p *pair) close() {
	p.client.Close()
	p.server.Close()
}

func startProxy(t *testing.T, targets []string) *proxy {
	l, err := stdnet.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := &proxy{listener: l, targets: targets, pairs: map[*pair]bool{}}
	p.working.Go(p.accept)
	t.Cleanup(p.stop)
	return p
}

func (p *proxy) addr() string { return p.listener.Addr().String() }

func (p *proxy) stop() {
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	p.listener.Close()
	p.Release()
	p.working.Wait()
}

func (p *proxy) accept() {
	for {
		c, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.working.Go(func() { p.join(c) })
	}
}

// join connects a client to the next server, unless everything is held.
func (p *proxy) join(c stdnet.Conn) {
	p.mu.Lock()
	target, held := p.targets[p.next%len(p.targets)], p.released
	p.next++
	p.mu.Unlock()
	if held != nil {
		<-held
		c.Close()
		return
	}
	s, err := stdnet.Dial("tcp", target)
	if err != nil {
		c.Close()
		return
	}
	x := &pair{c, s}
	p.mu.Lock()
	p.pairs[x] = true
	gone := p.closed
	p.mu.Unlock()
	if gone {
		x.close()
	}
	p.working.Go(func() { p.up(x) })
	p.down(x)
	p.mu.Lock()
	delete(p.pairs, x)
	p.mu.Unlock()
}

// up hands on what the client says.
func (p *proxy) up(x *pair) {
	defer x.close()
	for buf := make([]byte, 64<<10); ; {
		n, err := x.client.Read(buf)
		if err != nil {
			return
		}
		if !p.holds() {
			if _, err := x.server.Write(buf[:n]); err != nil {
				return
			}
		}
	}
}

// down hands on what the server says, packet by packet, so that one can be lost.
func (p *proxy) down(x *pair) {
	defer x.close()
	for greeted := false; ; greeted = true {
		packet := make([]byte, 4)
		if _, err := io.ReadFull(x.server, packet); err != nil {
			return
		}
		packet = append(packet, make([]byte, binary.BigEndian.Uint32(packet))...)
		if _, err := io.ReadFull(x.server, packet[4:]); err != nil {
			return
		}
		if greeted && int32(binary.BigEndian.Uint32(packet[4:])) > 0 && p.loses() {
			return
		}
		if !p.holds() {
			if _, err := x.client.Write(packet); err != nil {
				return
			}
		}
	}
}

func (p *proxy) holds() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.released != nil
}

func (p *proxy) loses() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	was := p.lose
	p.lose = false
	return was
}

// Break implements clienttest.Edge.
func (p *proxy) Break() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for x := range p.pairs {
		x.close()
	}
}

// Hold implements clienttest.Edge.
func (p *proxy) Hold() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.released == nil {
		p.released = make(chan struct{})
	}
}

// Release implements clienttest.Edge.
func (p *proxy) Release() {
	p.mu.Lock()
	if p.released != nil {
		close(p.released)
		p.released = nil
	}
	p.mu.Unlock()
	p.Break()
}

// LoseReply implements clienttest.Edge.
func (p *proxy) LoseReply() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lose = true
}
