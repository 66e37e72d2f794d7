package guest

import (
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// stacks guards the socket stacks of all processes, and the state of their Conns. A package-level mutex is no preemption
// point. Its holder must not reach one either: a goroutine can be paused or killed there, and the driver needs the mutex.
var stacks sync.Mutex

// withStacks makes a call that does not wait.
func withStacks(call func() syscall.Errno) syscall.Errno {
	stacks.Lock()
	defer stacks.Unlock()
	return call()
}

// socketConfig describes the sockets of a guest. Its goroutines call them, so only the driver passes their requests on.
func (b *Bubble) socketConfig(spec Spec) socket.Config {
	return socket.Config{
		Names: b.names(&spec), Deferred: true, Reprobe: func() { b.prober.stale.Store(true) },
		Reset: spec.Reset,
		Tap: func(port net.Port) socket.Tap {
			tap := spec.decode(port)
			if tap == nil || spec.Exits == nil {
				return tap
			}
			return b.notingBreaks(spec.Index, tap)
		},
	}
}

func (p *Process) halt() {
	stacks.Lock()
	defer stacks.Unlock()
	p.machine.Halt()
}

// flush is the request to pass what a socket has queued to the network.
type flush struct{ socket *socket.Socket }

func (f flush) apply(*Process) {
	stacks.Lock()
	defer stacks.Unlock()
	f.socket.Flush()
}

// owner passes the events of a host to its machine, under the lock.
type owner struct{ p *Process }

func (o owner) wake() {
	o.p.b.woken = true
	o.p.b.failure.noteActive(o.p)
}

// NetEvent implements simnet.Owner.
func (o owner) NetEvent(ev net.Event) {
	if o.wake(); o.p.over() {
		return
	}
	stacks.Lock()
	defer stacks.Unlock()
	o.p.machine.NetEvent(ev)
}

// PeerClosedWrite implements simnet.HalfCloser.
func (o owner) PeerClosedWrite(c net.Conn) {
	o.wake()
	stacks.Lock()
	defer stacks.Unlock()
	o.p.machine.PeerClosedWrite(c)
}

// Deliver implements simnet.Transport.
func (o owner) Deliver(d simnet.Datagram) bool {
	o.wake()
	stacks.Lock()
	defer stacks.Unlock()
	return o.p.machine.Sockets.Deliver(d)
}

// Admits implements simnet.Transport.
func (o owner) Admits(f simnet.Flow) bool {
	stacks.Lock()
	defer stacks.Unlock()
	return o.p.machine.Sockets.Admits(f)
}

// ResetsOnClose implements simnet.Transport.
func (o owner) ResetsOnClose(c net.Conn) bool {
	stacks.Lock()
	defer stacks.Unlock()
	return o.p.machine.Sockets.ResetsOnClose(c)
}

// prober times the keep-alive probes of guests. The driver calls it between events instead of scheduling any, so that a
// probe without consequences leaves no trace in the digest.
type prober struct {
	next  clock.Instant // no probe is due earlier, unless stale is set
	stale atomic.Bool   // a connection, its options or its window have changed since next was computed
}

// probe sends the probes that are due.
func (b *Bubble) probe() {
	r := &b.prober
	if b.k.Now() < r.next && !r.stale.Load() {
		return
	}
	r.stale.Store(false)
	r.next = clock.Never
	stacks.Lock()
	defer stacks.Unlock()
	for _, p := range b.processes {
		r.next = min(r.next, p.machine.Sockets.Probe())
	}
}
