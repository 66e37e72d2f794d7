package guest

import (
	"context"
	stdnet "net"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Host returns the host on which the process runs, "10.0.1.1": others reach there what it listens on.
func (p *Process) Host() string {
	if p.own != nil {
		return p.own.Hosts[p.own.Index-1]
	}
	return p.spec.Host.Name()
}

// Hosts returns the hosts of all programs of the world, always in the same order.
func (p *Process) Hosts() (all []string) {
	if p.own != nil {
		return slices.Clone(p.own.Hosts)
	}
	return p.b.hosts()
}

func (b *Bubble) hosts() (all []string) {
	for _, o := range b.processes {
		if o.machine.Incarnation == 1 {
			all = append(all, o.Host())
		}
	}
	return all
}

// Listen is net.Listen on this process's host: ":80", or "10.0.1.1:80". Port 0 is any that is free. A listener at all
// addresses reports that of the host, so that other programs can dial its Addr.
func (p *Process) Listen(network, at string) (stdnet.Listener, error) {
	if p.own != nil {
		return p.listenAsProcess(network, at)
	}
	local, err := p.resolveLocal(network, at)
	var l listener
	if err == nil {
		l, err = p.listen(network, local, defaultKeepAlive)
	}
	if err != nil {
		return nil, &stdnet.OpError{Op: "listen", Net: network, Addr: address{network, at}, Err: err}
	}
	if a, ok := l.c.local.(*stdnet.TCPAddr); ok && a.IP.IsUnspecified() {
		a.IP = stdnet.ParseIP(p.Host()).To4()
	}
	return l.public(), nil
}

// ListenPacket is net.ListenPacket on this process's host, for "udp" and "unixgram".
func (p *Process) ListenPacket(network, at string) (stdnet.PacketConn, error) {
	if p.own != nil {
		return stdnet.ListenPacket(network, at)
	}
	local, err := p.resolveLocal(network, at)
	if err == nil && socketTypes[network] != socket.Datagram {
		err = stdnet.UnknownNetworkError(network)
	}
	var c *Conn
	if err == nil {
		c, err = p.open(network, local, nil, func(*Conn) error { return nil })
	}
	if err != nil {
		return nil, &stdnet.OpError{Op: "listen", Net: network, Addr: address{network, at}, Err: err}
	}
	return packetConn{c}, nil
}

func (p *Process) resolveLocal(network, at string) (stdnet.Addr, error) {
	if _, _, err := net.Addr(at).Split(); err != nil && !isUnix(network) {
		return nil, err
	}
	return p.resolve(context.Background(), network, at)
}

// backlog is what package net asks for on Linux.
const backlog = 4096

func (p *Process) listen(network string, local stdnet.Addr, setup setup) (listener, error) {
	if p.over() {
		time.Sleep(epilogueLatency)
		return listener{}, ErrOver
	}
	c, err := p.open(network, local, nil, setup)
	if err != nil {
		return listener{}, err
	}
	if errno := c.try(func() syscall.Errno { return c.socket.Listen(backlog) }); errno != 0 {
		c.Close()
		return listener{}, syscallError("listen", errno)
	}
	return listener{c}, nil
}

// listener is a socket that accepts connections. It keeps the deadline of Accept as the write deadline, whose timer runs
// only during a wait.
type listener struct{ c *Conn }

// Accept implements net.Listener.
func (l listener) Accept() (stdnet.Conn, error) {
	c, err := l.accept()
	if err != nil {
		return nil, err
	}
	return c.public(), nil
}

func (l listener) accept() (c *Conn, err error) {
	err = l.c.block("accept", &l.c.write, func() syscall.Errno {
		s, peer, errno := l.c.socket.Accept()
		if errno == 0 {
			c = l.c.p.newConn(l.c.network, s)
			c.local, c.remote = netAddr(c.network, s.Local()), netAddr(c.network, peer)
		}
		return errno
	})
	return c, l.c.failure("accept", err)
}

// Close implements net.Listener. It resets the connections that were not accepted.
func (l listener) Close() error {
	err := l.c.Close()
	if err == nil && isUnix(l.c.network) {
		l.c.p.removeSocketFile(socketAddr(socket.Unix, l.c.local))
	}
	return err
}

// Addr implements net.Listener.
func (l listener) Addr() stdnet.Addr { return l.c.local }

// SetDeadline is that of a *net.TCPListener.
func (l listener) SetDeadline(t time.Time) error { return l.c.SetWriteDeadline(t) }
