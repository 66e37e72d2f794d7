package simserver

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/sim"
)

var clientHosts = netip.MustParsePrefix(sim.ClientHost(0) + "/24")

// strangers are the connections that clients have made to the ports for servers, as Curator 3.3 does when it misreads the
// ensemble's configuration. The server hangs up on them, but what they send shows no bug of another server.
type strangers struct {
	conns    map[net.Conn]bool
	speaking bool // the server is handling an event of one
}

// deliver calls handle, which gives an event to the server.
func (s *strangers) deliver(ev net.Event, handle func()) {
	if ev.Kind == net.Accepted && ev.Port != host.ClientPort {
		if peer, err := netip.ParseAddrPort(string(ev.Peer)); err == nil && clientHosts.Contains(peer.Addr()) {
			s.conns[ev.Conn] = true
		}
	}
	s.speaking = s.conns[ev.Conn]
	handle()
	s.speaking = false
}

// filter leaves their violations of the protocol out of a server's facts.
func (s *strangers) filter(record func(history.Fact)) func(history.Fact) {
	if record == nil {
		return nil
	}
	return func(f history.Fact) {
		if !s.speaking || f.Kind != history.Unexpected {
			record(f)
		}
	}
}
