package simnet

// ResetOneEnd breaks the connections between two hosts as a firewall does that drops its state: one end gets a reset, and the
// other keeps the connection until it writes or probes. It returns a function for each connection, which tells that end after all.
func (*Net) ResetOneEnd(a, b *Host, atAcceptor bool) (tellPeers []func()) {
	n := a.net
	for _, e := range between(a, b) {
		told, unaware := &e.c.ends[0], &e.c.ends[1]
		if atAcceptor {
			told, unaware = unaware, told
		}
		if e.c.path != whole || told.state != open || unaware.state != open {
			continue
		}
		host, id := unaware.host, unaware.id // ends are reused
		tell := func() {
			if e := host.end(id); e != nil && e.c.path != broken {
				e.c.path = broken
				n.breakOff(e, aborted)
			}
		}
		if told.in.n > told.waiting { // the other end has written already, and its retransmission gets a reset
			tell()
		}
		n.breakOff(told, aborted)
		tellPeers = append(tellPeers, tell)
	}
	return tellPeers
}
