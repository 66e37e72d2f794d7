//go:build zoobreak_exact

package guest

import (
	"io"
	stdnet "net"
	"net/netip"
	"os"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// netConn adds to a Conn the other methods that the connections of package net pass on. It implements exact.Conn.
type netConn struct{ *Conn }

func (c netConn) SyscallConn() (syscall.RawConn, error) { return rawConn{c.Conn}, nil }

func (c netConn) File() (*os.File, error) {
	return nil, c.failure("file", c.p.errNotSimulated("the method File"))
}

func (c netConn) SetKeepAlive(enable bool) error {
	return c.setOption(socket.KeepAlive, boolInt(enable))
}

func (c netConn) SetKeepAlivePeriod(d time.Duration) error {
	if d < 0 {
		return nil
	}
	return c.setOption(socket.KeepIdle, keepSeconds(d))
}

func (c netConn) SetKeepAliveConfig(k stdnet.KeepAliveConfig) error { return c.setKeepAlive(k) }
func (c netConn) SetNoDelay(on bool) error                          { return c.setOption(socket.NoDelay, boolInt(on)) }
func (c netConn) SetReadBuffer(bytes int) error                     { return c.setOption(socket.ReceiveBuffer, bytes) }
func (c netConn) SetWriteBuffer(bytes int) error                    { return c.setOption(socket.SendBuffer, bytes) }

func (c netConn) SetLinger(seconds int) error {
	return c.configure(func() syscall.Errno {
		c.socket.SetLinger(socket.Linger{On: seconds >= 0, Seconds: seconds})
		return 0
	})
}

// msgTrunc is MSG_TRUNC of Linux.
const msgTrunc = 0x20

// ReceiveMessage is recvmsg without control messages.
func (c netConn) ReceiveMessage(b []byte) (n, flags int, from syscall.Sockaddr, err error) {
	m, err := c.receive("recvfrom", b)
	if err == nil && m.N == 0 && len(b) > 0 && c.socket.Type() != socket.Datagram {
		err = io.EOF
	}
	if m.Size > m.N {
		flags = msgTrunc
	}
	switch ip := m.From.IP; m.From.Family {
	case socket.Inet:
		from = &syscall.SockaddrInet4{Addr: ip.Addr().As4(), Port: int(ip.Port())}
	case socket.Inet6:
		from = &syscall.SockaddrInet6{Addr: ip.Addr().As16(), Port: int(ip.Port())}
	case socket.Unix:
		from = &syscall.SockaddrUnix{Name: m.From.String()}
	}
	return m.N, flags, from, err
}

// SendMessage is sendmsg. It ignores the control messages of UDP, which only steer packets.
func (c netConn) SendMessage(b, oob []byte, to syscall.Sockaddr) (int, error) {
	if len(oob) > 0 && isUnix(c.network) {
		return 0, c.p.errNotSimulated("control messages on unix sockets")
	}
	var a socket.Addr
	switch to := to.(type) {
	case *syscall.SockaddrInet4:
		a = socket.IPAddr(netip.AddrPortFrom(netip.AddrFrom4(to.Addr), uint16(to.Port)))
	case *syscall.SockaddrInet6:
		a = socket.IPAddr(netip.AddrPortFrom(netip.AddrFrom16(to.Addr), uint16(to.Port)))
	case *syscall.SockaddrUnix:
		a = unixAddr(to.Name)
	}
	return c.send("sendto", b, a)
}

// netListener adds to a listener the other methods that the listeners of package net pass on. It implements exact.Listener.
type netListener struct{ listener }

func (l netListener) AcceptConn() (exact.Conn, error) {
	c, err := l.accept()
	if err != nil {
		return nil, err
	}
	return netConn{c}, nil
}

func (l netListener) AcceptTCP() (*stdnet.TCPConn, error) {
	c, err := l.AcceptConn()
	if err != nil {
		return nil, err
	}
	return exact.TCPConn(c), nil
}

func (l netListener) SetKeepAliveConfig(k stdnet.KeepAliveConfig) error { return l.c.setKeepAlive(k) }
func (l netListener) SyscallConn() (syscall.RawConn, error)             { return rawConn{l.c}, nil }
func (l netListener) File() (*os.File, error)                           { return netConn{l.c}.File() }
