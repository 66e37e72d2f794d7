package simnet

// ResetDialers breaks the connections between two hosts as a firewall does that drops its state: the end that dialed gets a
// reset, and the other keeps the connection until it writes or probes. It returns a function for each connection, which tells
// that end after all.
func (writeHooks) ResetDialers(a, b *Host) (tellPeers []func()) {
	n := a.net
	for _, e := range between(a, b) {
		dialer, acceptor := &e.c.ends[0], &e.c.ends[1]
		if e.c.path != whole || dialer.state != open || acceptor.state != open {
			continue
		}
		host, id := acceptor.host, acceptor.id // ends are reused
		tell := func() {
			if e := host.end(id); e != nil && e.c.path != broken {
				e.c.path = broken
				n.breakOff(e, aborted)
			}
		}
		if dialer.in.n > dialer.waiting { // the acceptor has written already, and its retransmission gets a reset
			tell()
		}
		n.breakOff(dialer, aborted)
		tellPeers = append(tellPeers, tell)
	}
	return tellPeers
}
