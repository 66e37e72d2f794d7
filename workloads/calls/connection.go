package calls

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"syscall"

	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// endpoint is the name or the address of a simulated host, with a port.
type endpoint struct {
	host string
	port uint16
}

func newEndpoint(host, port string) (endpoint, error) {
	n, err := strconv.ParseUint(port, 10, 16)
	if err != nil || n == 0 {
		return endpoint{}, fmt.Errorf("the port %q is not 1 to 65535", port)
	}
	return endpoint{host, uint16(n)}, nil
}

func (e endpoint) String() string { return fmt.Sprintf("%s:%d", e.host, e.port) }

// checkRemote refuses the host that a file names if it is the client's own.
func (e endpoint) checkRemote() error {
	ip, _ := netip.ParseAddr(e.host) // a name gives the zero address
	if socket.IsLocalhost(e.host) || ip.IsLoopback() || ip.IsUnspecified() {
		return fmt.Errorf("%s is the client's own host; write $HOST, or the name of a server", e.host)
	}
	return nil
}

type connection struct {
	*socket.Socket
	to          endpoint
	address     string // that to.host has resolved to
	established bool
	reused      bool // it has been idle
	surplus     bool // more than a reply has arrived
}

// closeIfStale closes an idle connection on which anything has arrived: its end, an error, or bytes that answer no request.
func (c *connection) closeIfStale() bool {
	stale := c.surplus || c.Ready()&^socket.Writable != 0
	if stale {
		c.Close()
	}
	return stale
}

// keep makes the connection idle. Every request on it must have had its reply.
func (a *attempt) keep() {
	if !a.conn.closeIfStale() {
		a.conn.reused = true
		a.idle = append(a.idle, a.conn)
	}
	a.conn = nil
}

func (a *attempt) hangUp() {
	if a.conn != nil {
		a.conn.Close()
		a.conn = nil
	}
}

// await makes a function the step, and runs it for the first time.
func (a *attempt) await(step func()) {
	a.step = step
	step()
}

// connect sets a.conn and calls then, or ends the call.
func (a *attempt) connect(to endpoint, then func()) {
	if i := slices.IndexFunc(a.idle, func(c *connection) bool { return c.to == to }); i >= 0 {
		a.conn = a.idle[i]
		a.idle = slices.Delete(a.idle, i, i+1)
		then()
		return
	}
	a.resolve(to.host, func(addresses []string) { a.dial(to, addresses, then) })
}

// resolve is subject to the faults of names, as a program's resolver is.
func (a *attempt) resolve(name string, then func(addresses []string)) {
	if _, err := netip.ParseAddr(name); err == nil {
		then([]string{name})
		return
	}
	k := a.run.Kernel
	delay, fails := a.host.Names.Faults.Query(a.host.Address)
	due := k.Now().Add(delay)
	if delay > 0 {
		k.At(due, a.actor, 0, 0)
	}
	a.await(func() {
		if k.Now() < due {
			return
		}
		addresses := a.host.Names.Lookup(name)
		if fails || len(addresses) == 0 {
			a.fail(fmt.Errorf("the name %q does not resolve", name))
			return
		}
		then(addresses)
	})
}

// dial tries the addresses in turn.
func (a *attempt) dial(to endpoint, addresses []string, then func()) {
	peer := socket.IPAddr(netip.AddrPortFrom(netip.MustParseAddr(addresses[0]), to.port))
	s, _ := a.host.Sockets().Open(peer.Family, socket.Stream) // both families have streams
	s.Changed = func(socket.Events) { a.wake() }
	a.conn = &connection{Socket: s, to: to, address: addresses[0]}
	a.await(func() {
		switch errno := s.Connect(peer); {
		case errno == syscall.EINPROGRESS || errno == syscall.EALREADY:
		case errno == 0:
			a.conn.established = true
			then()
		case len(addresses) > 1:
			a.hangUp()
			a.dial(to, addresses[1:], then)
		default:
			a.fail(fmt.Errorf("cannot connect to %s: %w", to, errno))
		}
	})
}

// exchange is one request with its reply.
type exchange struct {
	unsent   []byte
	harmless bool // it changes no data, as a login
	// read returns the length of the reply at the start of data, or protocol.ErrIncomplete. Ended says that no more will come.
	read func(data []byte, ended bool) (int, error)
	then func()

	received []byte
}

// maxReply bounds the memory that a server which never stops sending can take.
const maxReply = 16 << 20

var errClosed = errors.New("the server has closed the connection")

// exchange calls x.then when the whole reply has been read, or ends the call.
func (a *attempt) exchange(x *exchange) {
	a.await(func() {
		sendErr := a.send(x)
		receiveErr := x.receive(a.conn)
		if sendErr != nil { // it has taken the socket's error, after which a reset reads as an orderly end
			receiveErr = sendErr
		}
		n, err := x.read(x.received, receiveErr == errClosed)
		switch {
		case err == nil:
			a.conn.surplus = a.conn.surplus || n < len(x.received) || len(x.unsent) > 0
			x.then()
		case !errors.Is(err, protocol.ErrIncomplete):
			a.fail(fmt.Errorf("%w: %.40q; TLS and other protocols need a driver", err, excerpt(string(x.received))))
		case receiveErr != nil:
			a.broken(x, receiveErr)
		}
	})
}

func (a *attempt) send(x *exchange) error {
	if len(x.unsent) == 0 {
		return nil
	}
	n, errno := a.conn.Send(x.unsent, socket.Addr{})
	x.unsent = x.unsent[n:]
	if n > 0 && !x.harmless { // a server may act on a part of a request
		a.mayHaveRun = true
	}
	if errno != 0 && errno != syscall.EAGAIN {
		return errno
	}
	return nil
}

// receive takes all that has arrived. It returns an error if nothing more can.
func (x *exchange) receive(c *connection) error {
	for len(x.received) <= maxReply {
		x.received = slices.Grow(x.received, 256)
		m, errno := c.Receive(x.received[len(x.received):cap(x.received)], false)
		x.received = x.received[:len(x.received)+m.N]
		switch {
		case errno == syscall.EAGAIN:
			return nil
		case errno != 0:
			return errno
		case m.N == 0:
			return errClosed
		}
	}
	return fmt.Errorf("it has more than %d MiB", maxReply>>20)
}

// broken handles a connection that ends before its reply does. A kept one may have been dead before the call began, so a call
// that is safe to repeat gets a new one.
func (a *attempt) broken(x *exchange, cause error) {
	switch {
	case len(x.received) > 0:
		a.fail(fmt.Errorf("the reply of %s is incomplete: %w", a.conn.to, cause))
	case a.conn.reused && (a.name() == workload.Read || !a.mayHaveRun):
		a.hangUp()
		a.start()
	default:
		a.fail(fmt.Errorf("no reply from %s: %w", a.conn.to, cause))
	}
}
