package guest

import (
	"context"
	stdnet "net"
	"os"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Dial connects to a server. Its type is that of a dialer of go-zookeeper/zk. A timeout
// of 0 is none.
func (p *Process) Dial(network, to string, timeout time.Duration) (stdnet.Conn, error) {
	ctx := context.Background()
	if timeout > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, os.ErrDeadlineExceeded)
		defer cancel()
	}
	return p.DialContext(ctx, network, to)
}

// DialContext connects to a server, or to what a program listens on. It has the form that HTTP and gRPC clients want.
func (p *Process) DialContext(ctx context.Context, network, to string) (stdnet.Conn, error) {
	if p.own != nil {
		return new(stdnet.Dialer).DialContext(ctx, network, to)
	}
	remote, err := p.resolve(ctx, network, to)
	if err != nil {
		remote = address{network, to}
		p.recordDial(network, remote, nil, err)
		return nil, &stdnet.OpError{Op: "dial", Net: network, Addr: remote, Err: err}
	}
	c, err := p.dial(ctx, network, nil, remote, defaultKeepAlive)
	switch {
	case err != nil:
		return nil, &stdnet.OpError{Op: "dial", Net: network, Addr: remote, Err: err}
	case socketTypes[network] == socket.Datagram:
		return packetConn{c}, nil
	}
	return c.public(), nil
}

// setup sets the options of a new socket, before it is bound.
type setup func(*Conn) error

// open returns a new socket, which is bound to local unless that is nil. Remote only decides its family.
func (p *Process) open(network string, local, remote stdnet.Addr, setup setup) (c *Conn, err error) {
	family, v6Only := familyFor(network, local, remote)
	p.openedSocket.Store(true)
	withStacks(func() syscall.Errno {
		s, _ := p.machine.Sockets.Open(family, socketTypes[network]) // which supports every network that gets here
		if c = p.newConn(network, s); v6Only {
			s.SetInt(socket.V6Only, 1)
		}
		if isTCP(network) { // as package net does
			s.SetInt(socket.NoDelay, 1)
			s.SetInt(socket.ReuseAddr, boolInt(remote == nil))
		}
		return 0
	})
	if err = setup(c); err == nil && local != nil {
		err = c.bind(socketAddr(family, local))
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	withStacks(c.noteAddresses)
	return c, nil
}

func (c *Conn) bind(at socket.Addr) error {
	errno := withStacks(func() syscall.Errno { return c.socket.Bind(at) })
	if errno == 0 {
		errno = c.p.makeSocketFile(at)
	}
	return syscallError("bind", errno)
}

func (c *Conn) noteAddresses() syscall.Errno {
	c.local = netAddr(c.network, c.socket.Local())
	if peer, errno := c.socket.Peer(); errno == 0 {
		c.remote = netAddr(c.network, peer)
	}
	return 0
}

// dial opens a socket and connects it.
func (p *Process) dial(ctx context.Context, network string, local, remote stdnet.Addr, setup setup) (*Conn, error) {
	if isTCP(network) && p.over() {
		return p.dialAfterRun(remote)
	}
	c, err := p.open(network, local, remote, setup)
	if err != nil {
		return nil, err
	}
	if err = c.connect(ctx, socketAddr(c.socket.Family(), remote)); err != nil {
		c.Close()
		c = nil
	}
	p.recordDial(network, remote, c, err)
	return c, err
}

func (c *Conn) connect(ctx context.Context, to socket.Addr) error {
	connect := func() syscall.Errno {
		defer c.noteAddresses()
		return c.socket.Connect(to)
	}
	if errno := withStacks(connect); errno == syscall.ENOENT && c.p.hasSocketFile(to) {
		return syscallError("connect", syscall.ECONNREFUSED)
	} else if errno != syscall.EINPROGRESS {
		return syscallError("connect", errno)
	}
	c.post(true)
	var canceled bool
	defer context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		canceled = true
		c.changed.Broadcast()
	})()
	c.mu.Lock()
	errno := connect()
	for ; errno == syscall.EALREADY && !canceled; errno = connect() {
		c.changed.Wait()
	}
	c.mu.Unlock()
	switch {
	case errno != syscall.EALREADY:
		return syscallError("connect", errno)
	case context.Cause(ctx) == os.ErrDeadlineExceeded: // the timeout of Dial
		return os.ErrDeadlineExceeded
	}
	return ctx.Err()
}

// epilogueLatency is how long a call takes to fail after the run, so that a program that retries at once lets time pass.
const epilogueLatency = 10 * time.Millisecond

// dialAfterRun is refused, unless the service at the port has a last answer that makes its clients give up.
func (p *Process) dialAfterRun(remote stdnet.Addr) (c *Conn, err error) {
	time.Sleep(epilogueLatency)
	to, _ := endpoint(remote)
	answer := epilogue(net.Port(to.Port()))
	if answer == nil {
		return nil, syscallError("connect", syscall.ECONNREFUSED)
	}
	withStacks(func() syscall.Errno {
		client, server, _ := p.machine.Sockets.Pair(socket.Stream)
		server.Send(answer, socket.Addr{})
		c = p.newConn("tcp", client)
		return server.Shutdown(socket.ShutWrite)
	})
	c.local, c.remote = &stdnet.TCPAddr{IP: stdnet.ParseIP(p.Host())}, remote
	return c, nil
}
