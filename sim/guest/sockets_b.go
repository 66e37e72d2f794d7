//go:build zoobreak_exact

package guest

import (
	"context"
	stdnet "net"
	"os"
	"runtime"
	"strconv"
	"syscall"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/exact"
)

func init() {
	exact.HookNetwork(func() exact.Network {
		if p, ok := exact.Current().(*Process); ok {
			return network{p}
		}
		return nil
	})
}

func outsideWakes() uint64 { return exact.OutsideWakes() }

// public returns the connection as the program gets it from p.Dial or Accept. Where SyscallConn
// cannot work it stays a plain net.Conn, so that libraries do not try.
func (c *Conn) public() stdnet.Conn {
	if runtime.GOOS != "linux" {
		return c
	}
	return exact.TCPConn(c.socket())
}

func (l *listener) public() stdnet.Listener { return exact.TCPListener(l) }

// network is package net as one process sees it.
type network struct{ *Process }

// DialTCP implements exact.Network. The local port is always the simulator's choice.
func (n network) DialTCP(ctx context.Context, laddr, raddr *stdnet.TCPAddr, control func(syscall.RawConn) error) (exact.Conn, error) {
	options, err := n.bind(laddr, control)
	if err != nil {
		return nil, err
	}
	to, err := n.resolve(ctx, net.Addr(raddr.String()))
	if err != nil {
		return nil, err
	}
	c, err := n.connect(ctx, to, options)
	n.recordDial(to, c, err)
	if err != nil {
		return nil, err
	}
	return c.socket(), nil
}

// ListenTCP implements exact.Network.
func (n network) ListenTCP(laddr *stdnet.TCPAddr, control func(syscall.RawConn) error) (exact.Listener, error) {
	options, err := n.bind(laddr, control)
	if err != nil {
		return nil, err
	}
	l, err := n.listen("tcp", net.Addr(":"+strconv.Itoa(laddr.Port)), options)
	if err != nil {
		return nil, err
	}
	return l, nil
}

// bind lets the caller set options of a new socket, and checks its local address.
func (n network) bind(laddr *stdnet.TCPAddr, control func(syscall.RawConn) error) (*socketOptions, error) {
	options := n.newOptions(linuxKeepAlive)
	if control != nil {
		if err := control(rawConn{p: n.Process, options: options}); err != nil {
			return nil, err
		}
	}
	if laddr != nil && len(laddr.IP) > 0 && !n.isLocal(laddr.IP.String()) {
		return nil, os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)
	}
	return options, nil
}

// Refuse implements exact.Network.
func (network) Refuse(what string) error { return errNotSimulated(what) }

// Interfaces implements exact.Network.
func (n network) Interfaces() []stdnet.Interface {
	const up = stdnet.FlagUp | stdnet.FlagRunning
	mac := append(stdnet.HardwareAddr{2, 0}, stdnet.ParseIP(n.Host()).To4()...)
	return []stdnet.Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: up | stdnet.FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: up | stdnet.FlagBroadcast, HardwareAddr: mac},
	}
}

// InterfaceAddrs implements exact.Network.
func (n network) InterfaceAddrs(of *stdnet.Interface) (all []stdnet.Addr) {
	for i, host := range []string{"127.0.0.1", n.Host()} {
		if of == nil || of.Index == i+1 {
			all = append(all, &stdnet.IPNet{IP: stdnet.ParseIP(host), Mask: stdnet.CIDRMask(8, 32)})
		}
	}
	return all
}

// socket adds to a Conn the rest of a *net.TCPConn.
type socket struct {
	*Conn
	*socketOptions
}

func (c *Conn) socket() socket { return socket{c, c.options} }

// SyscallConn implements exact.Conn.
func (s socket) SyscallConn() (syscall.RawConn, error) { return rawConn{s.p, s.Conn, s.options}, nil }

// File implements exact.Conn.
func (s socket) File() (*os.File, error) {
	return nil, s.failure("file", errNotSimulated("net.TCPConn.File"))
}

// AcceptTCP implements exact.Listener.
func (l *listener) AcceptTCP() (*stdnet.TCPConn, error) {
	c, err := l.next()
	if err != nil {
		return nil, err
	}
	return exact.TCPConn(c.socket()), nil
}

// SetKeepAliveConfig implements exact.Listener.
func (l *listener) SetKeepAliveConfig(c stdnet.KeepAliveConfig) error {
	return l.options.SetKeepAliveConfig(c)
}

// SyscallConn implements exact.Listener.
func (l *listener) SyscallConn() (syscall.RawConn, error) {
	return rawConn{p: l.p, options: l.options}, nil
}

// File implements exact.Listener.
func (l *listener) File() (*os.File, error) {
	return nil, l.failure("file", errNotSimulated("net.TCPListener.File"))
}
