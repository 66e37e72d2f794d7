package guest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	stdnet "net"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
)

// clientPort is where servers speak the ZooKeeper protocol.
const clientPort = 2181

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
	if !simulates(network) {
		return nil, &stdnet.OpError{Op: "dial", Net: network, Addr: address(to), Err: errNotSimulated(network)}
	}
	remote, err := p.resolve(ctx, net.Addr(to))
	var c *Conn
	if err == nil {
		c, err = p.connect(ctx, remote, p.newOptions(goKeepAlive))
	}
	p.recordDial(cmp.Or(remote, net.Addr(to)), c, err)
	if err != nil {
		return nil, &stdnet.OpError{Op: "dial", Net: network, Addr: tcpAddr(remote), Err: err}
	}
	return c.public(), nil
}

// ListenPacket is there to refuse: a world has no datagrams.
func (p *Process) ListenPacket(network, at string) (stdnet.PacketConn, error) {
	return nil, &stdnet.OpError{Op: "listen", Net: network, Addr: address(at), Err: errNotSimulated(network)}
}

// simulates reports whether connections of a kind are: those over TCP.
func simulates(network string) bool { return strings.HasPrefix(network, "tcp") }

// errNotSimulated refuses a network or a function by name.
func errNotSimulated(what string) error {
	return fmt.Errorf("zoobreak simulates tcp only, not %s: %w", what, errors.ErrUnsupported)
}

// connect opens a connection to a numeric address.
func (p *Process) connect(ctx context.Context, to net.Addr, options *socketOptions) (*Conn, error) {
	c := newConn(p, to, options)
	host, port, err := to.Split()
	if p.b.over.Load() {
		time.Sleep(epilogueLatency)
		if c.last = port == clientPort; !c.last {
			return nil, os.NewSyscallError("connect", syscall.ECONNREFUSED)
		}
		return c, nil
	}
	if err != nil {
		return nil, errNoHost(string(to))
	}
	target, err := p.route(host, port)
	if err != nil {
		return nil, err
	}
	p.b.inbox.post(p, c.id, func() { c.dial(target, port) })
	if err := c.awaitConnected(ctx); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// knows reports whether the world has the host: the network takes an unknown one for a
// mistake of the simulator.
func (p *Process) knows(host string) bool {
	for _, a := range append(slices.Clip(p.spec.Servers), string(p.spec.Resource)) {
		if h, _, err := net.Addr(a).Split(); err == nil && h == host {
			return true
		}
	}
	return slices.Contains(p.Hosts(), host)
}

func (c *Conn) awaitConnected(ctx context.Context) error {
	defer context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.changed.Broadcast()
	})()
	c.mu.Lock()
	defer c.mu.Unlock()
	for !c.connected {
		switch {
		case c.err == io.EOF:
			return io.ErrUnexpectedEOF
		case c.err != nil:
			return os.NewSyscallError("connect", c.err)
		case ctx.Err() != nil:
			// Only Go 1.25 locks a mutex to get the cause of a live context. A lock is a preemption point, so
			// asking earlier would make runs differ between Go releases.
			if context.Cause(ctx) == os.ErrDeadlineExceeded { // the timeout of Dial
				return os.ErrDeadlineExceeded
			}
			return ctx.Err()
		}
		c.changed.Wait()
	}
	return nil
}

// dial is for the driver.
func (c *Conn) dial(target net.Addr, port net.Port) {
	if c.p.b.over.Load() {
		c.fail(io.EOF)
		return
	}
	c.tap = c.p.decode(port)
	c.conn = c.p.spec.Host.Dial(target)
	c.p.open = append(c.p.open, c)
}

// epilogueLatency keeps a library that redials at once from doing so for ever at one
// instant.
const epilogueLatency = 10 * time.Millisecond

// epilogue answers whatever the client says first with "your session has expired" and
// closes: the one answer upon which a ZooKeeper client gives up all watches and requests.
func (c *Conn) epilogue() {
	var e wire.Encoder
	mark := e.Begin()
	(&wire.ConnectResponse{Password: make([]byte, 16)}).Encode(&e)
	e.End(mark)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.buf = append(c.buf, e.Buf...)
	c.err = io.EOF
	c.changed.Broadcast()
}
