package socket

import (
	"net/netip"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/history"
)

// Describe returns the state of a TCP connection, for reports. It returns false if the socket has never had a peer.
func (s *Socket) Describe() (history.Connection, bool) {
	unread, _ := s.Pending() // which fails only for a listener
	c := history.Connection{Port: int(s.local.Port()), Peer: s.st.cfg.Names.describe(s.remote), Unread: unread, Ended: !s.Connected()}
	return c, s.remote.IsValid() && s.state != listening
}

// describe returns an address with the name of its host, if that has one.
func (n Names) describe(at netip.AddrPort) string {
	host := at.Addr().Unmap().String()
	for _, g := range n.Groups {
		if i := slices.Index(g.Hosts, host); i >= 0 && g.Each != "" {
			host = g.Each + strconv.Itoa(i+1)
			break
		}
	}
	return host + ":" + strconv.Itoa(int(at.Port()))
}
