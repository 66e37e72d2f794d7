package guest

import (
	stdnet "net"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
)

// Host returns the host on which the process runs, "10.0.1.1": others reach there what it listens on.
func (p *Process) Host() string { return p.spec.Host.Name() }

// Hosts returns the hosts of all programs of the world, always in the same order.
func (p *Process) Hosts() (all []string) {
	for _, o := range p.b.processes {
		if o.life == 1 {
			all = append(all, o.Host())
		}
	}
	return all
}

// Listen accepts connections of other programs, and of this one, on a port of this process's host: ":80", or
// "10.0.1.1:80". It is what net.Listen is; port 0 is any that is free.
func (p *Process) Listen(network, at string) (stdnet.Listener, error) {
	l, err := p.listen(network, net.Addr(at), p.newOptions(goKeepAlive))
	if err != nil {
		return nil, &stdnet.OpError{Op: "listen", Net: network, Addr: address(at), Err: err}
	}
	return l.public(), nil
}

func (p *Process) listen(network string, at net.Addr, options *socketOptions) (*listener, error) {
	host, port, err := at.Split()
	switch {
	case err != nil:
		return nil, err
	case !simulates(network):
		return nil, errNotSimulated(network)
	case !p.isLocal(host):
		return nil, os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)
	case p.b.over.Load():
		time.Sleep(epilogueLatency)
		return nil, ErrOver
	}
	l := &listener{p: p, options: options}
	l.changed.L = &l.mu
	if !p.ports.take(l, port) {
		return nil, os.NewSyscallError("bind", syscall.EADDRINUSE)
	}
	p.b.inbox.post(p, 0, func() { p.spec.Host.Listen(l.port) })
	return l, nil
}

// ports are those on which a process listens, in the order in which it began to.
type ports struct {
	mu   sync.Mutex
	open []*listener
}

// firstFree is where ports are that nobody asked for.
const firstFree net.Port = 30000

// take reports whether the port was free.
func (p *ports) take(l *listener, port net.Port) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l.port = port; port == 0 {
		for l.port = firstFree; p.find(l.port) != nil; l.port++ {
		}
	}
	if p.find(l.port) != nil {
		return false
	}
	p.open = append(p.open, l)
	return true
}

// at returns who listens on a port, or nil.
func (p *ports) at(port net.Port) *listener {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.find(port)
}

// find is at, for who has the lock.
func (p *ports) find(port net.Port) *listener {
	for _, l := range p.open {
		if l.port == port {
			return l
		}
	}
	return nil
}

func (p *ports) leave(l *listener) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.open = slices.DeleteFunc(p.open, func(x *listener) bool { return x == l })
}

// all returns a copy.
func (p *ports) all() []*listener {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.open)
}

// listener is a port on which a program accepts connections.
type listener struct {
	p       *Process
	port    net.Port
	options *socketOptions // which its connections inherit

	mu      sync.Mutex
	changed sync.Cond
	backlog []*Conn
	closed  bool
	accept  deadline
}

// Accept implements net.Listener.
func (l *listener) Accept() (stdnet.Conn, error) {
	c, err := l.next()
	if err != nil {
		return nil, err
	}
	return c.public(), nil
}

// next waits for a connection.
func (l *listener) next() (*Conn, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for {
		switch {
		case l.closed:
			return nil, l.failure("accept", stdnet.ErrClosed)
		case l.accept.passed():
			return nil, l.failure("accept", os.ErrDeadlineExceeded)
		case len(l.backlog) > 0:
			c := l.backlog[0]
			l.backlog = l.backlog[1:]
			return c, nil
		}
		l.accept.set(l.accept.at, l.fired)
		l.changed.Wait()
	}
}

func (l *listener) failure(op string, err error) error {
	return &stdnet.OpError{Op: op, Net: "tcp", Addr: l.Addr(), Err: err}
}

// Close implements net.Listener. Who dials from now on is refused.
func (l *listener) Close() error {
	waiting, first := l.shut()
	if !first {
		return l.failure("close", stdnet.ErrClosed)
	}
	for _, c := range waiting {
		c.Close()
	}
	l.p.ports.leave(l)
	l.p.b.inbox.post(l.p, 0, func() {
		if l.p.ports.at(l.port) == nil { // nobody has taken it since
			l.p.spec.Host.Unlisten(l.port)
		}
	})
	return nil
}

// shut returns who was not accepted yet, and whether the listener was open.
func (l *listener) shut() (waiting []*Conn, first bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return nil, false
	}
	waiting, l.backlog, l.closed = l.backlog, nil, true
	l.accept.stop()
	l.changed.Broadcast()
	return waiting, true
}

// Addr implements net.Listener.
func (l *listener) Addr() stdnet.Addr { return tcpAddr(net.MakeAddr(l.p.Host(), l.port)) }

// accepted is for the driver: somebody has dialed a port of the process.
func (p *Process) accepted(ev net.Event) {
	c := newConn(p, ev.Peer, p.newOptions(linuxKeepAlive))
	c.local, c.conn, c.connected = net.MakeAddr(p.Host(), ev.Port), ev.Conn, true
	p.open = append(p.open, c)
	l := p.ports.at(ev.Port)
	if l == nil || !l.offer(c) {
		c.leave() // it was closed while somebody dialed
	}
}

// offer reports whether the listener is open.
func (l *listener) offer(c *Conn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.closed {
		c.options.set(l.options.get())
		l.backlog = append(l.backlog, c)
		l.changed.Broadcast()
	}
	return !l.closed
}
