package trap

import (
	"math/bits"
	"net/netip"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// dialedPort is the connections of an incarnation to one port, on any host: a client goes from server to server.
type dialedPort struct {
	latest netip.AddrPort
	open   []dialedConnection
	peak   int
	rises  []clock.Instant // at which more were open than ever before
}

type dialedConnection struct {
	socket *socket.Socket
	at     clock.Instant
}

func (p *dialedPort) dropClosed() {
	p.open = slices.DeleteFunc(p.open, func(c dialedConnection) bool { return !c.socket.Connected() })
}

// connected notes a connection that the program has opened.
func (g *Guest) connected(s *socket.Socket, to netip.AddrPort) {
	i := slices.IndexFunc(g.ports, func(p dialedPort) bool { return p.latest.Port() == to.Port() })
	if i < 0 {
		i, g.ports = len(g.ports), append(g.ports, dialedPort{})
	}
	p, now := &g.ports[i], g.kernel.Now()
	p.dropClosed()
	if p.latest, p.open = to, append(p.open, dialedConnection{s, now}); len(p.open) > p.peak {
		p.peak, p.rises = len(p.open), append(p.rises, now)
	}
}

// Census returns a LeftOpen fact for each port to which the program has several connections that have been open since an
// instant. Period is the length of each of the run's history.Periods.
//
// Group.Periods counts those in which the number of connections rose. When they were dialed says nothing: a pool renews its
// connections at any time, and leaked clients all reconnect after the last fault.
func (g *Guest) Census(since clock.Instant, period time.Duration) (all []history.Fact) {
	for i := range g.ports {
		p := &g.ports[i]
		p.dropClosed()
		old := slices.DeleteFunc(slices.Clone(p.open), func(c dialedConnection) bool { return c.at > since })
		if len(old) < 2 || !g.alive || g.stopped {
			continue
		}
		var rose uint
		for _, at := range p.rises {
			rose |= 1 << min(time.Duration(at)/max(period, 1), history.Periods-1)
		}
		to := net.MakeAddr(p.latest.Addr().Unmap().String(), net.Port(p.latest.Port()))
		group := &history.Group{Count: len(old), Periods: bits.OnesCount(rose), Port: int(p.latest.Port())}
		all = append(all, history.Fact{
			Kind: history.LeftOpen, At: g.kernel.Now(), Client: g.config.Machine.Record.Client,
			Guest: &history.Guest{ZooKeeper: record.IsZooKeeper(to), Group: group},
		})
	}
	return all
}
