package guest

import (
	stdnet "net"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/simnet"
)

// linuxKeepAlive is the options of a new socket.
var linuxKeepAlive = simnet.KeepAlive{Idle: 2 * time.Hour, Interval: 75 * time.Second, Count: 9}

// goKeepAlive is what net.Dial and net.Listen make of them. Its values also replace the zeros of a net.KeepAliveConfig.
var goKeepAlive = simnet.KeepAlive{Enable: true, Idle: 15 * time.Second, Interval: 15 * time.Second, Count: 9}

// socketOptions are the options of a socket that have an effect. They have no mutex, because locking one is a
// preemption point: setting an option must not change the schedule.
type socketOptions struct {
	b         *Bubble
	keepAlive atomic.Pointer[simnet.KeepAlive]
}

func (p *Process) newOptions(k simnet.KeepAlive) *socketOptions {
	o := &socketOptions{b: p.b}
	o.set(k)
	return o
}

func (o *socketOptions) get() simnet.KeepAlive { return *o.keepAlive.Load() }

func (o *socketOptions) set(k simnet.KeepAlive) {
	o.keepAlive.Store(&k)
	o.b.prober.stale.Store(true)
}

// SetKeepAlive is that of a *net.TCPConn.
func (o *socketOptions) SetKeepAlive(enable bool) error {
	return o.SetKeepAliveConfig(stdnet.KeepAliveConfig{Enable: enable, Idle: -1, Interval: -1, Count: -1})
}

// SetKeepAlivePeriod is that of a *net.TCPConn: it sets only the idle time.
func (o *socketOptions) SetKeepAlivePeriod(d time.Duration) error {
	return o.SetKeepAliveConfig(stdnet.KeepAliveConfig{Enable: o.get().Enable, Idle: d, Interval: -1, Count: -1})
}

// SetKeepAliveConfig is that of a *net.TCPConn.
func (o *socketOptions) SetKeepAliveConfig(c stdnet.KeepAliveConfig) error {
	k := o.get()
	k.Enable = c.Enable
	k.Idle = wholeSeconds(configured(c.Idle, goKeepAlive.Idle, k.Idle))
	k.Interval = wholeSeconds(configured(c.Interval, goKeepAlive.Interval, k.Interval))
	k.Count = configured(c.Count, goKeepAlive.Count, k.Count)
	o.set(k)
	return nil
}

// configured interprets a field of a net.KeepAliveConfig.
func configured[T int | time.Duration](field, standard, current T) T {
	switch {
	case field == 0:
		return standard
	case field < 0:
		return current
	}
	return field
}

// maxKeepAlive is the longest idle time and interval that Linux accepts.
const maxKeepAlive = 32767 * time.Second

func wholeSeconds(d time.Duration) time.Duration {
	return (min(d, maxKeepAlive) + time.Second - 1).Truncate(time.Second)
}

// prober has the network probe the connections of guests. The driver calls it between events instead of scheduling
// any, so that a probe without consequences leaves no trace in the digest.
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
	for _, p := range b.processes {
		for _, c := range p.open {
			if c.conn != 0 {
				r.next = min(r.next, p.spec.Host.Probe(c.conn, c.options.get()))
			}
		}
	}
}
