package patterns

import "github.com/zoobreak/zoobreak/sim/fault"

// A reset at any other moment nearly always falls between two messages, and leaves nothing in the buffers of a parser.

var partialPacket = &Pattern{
	Name:    "partial-packet",
	Summary: "Each client's connection breaks inside a message: two times in three one that it receives, or else one that it sends.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   always,
	Unless:  deposedHolder, // a client that gives up at its first error would never hold anything
	Draw:    breakPackets,
}

func breakPackets(d *Draft) {
	directions := []string{fault.OnReceiving, fault.OnReceiving, fault.OnSending}
	for i := range uint64(d.Menu.Clients) {
		part := drawer{d.Menu, d.Key.Int(i)}
		c := part.breakMessage(fault.Client(int(i)+1), directions[(d.Turn+i)%uint64(len(directions))])
		if part.key.Of("early").Chance(1, 3) { // many clients make their requests at the start, and then only ping
			c.At, c.Nth = 0, 1+part.nth(5)
		}
		d.Add(c)
	}
}

var partialMessage = &Pattern{
	Name:    "partial-message",
	Summary: "Connections break inside a message that a server sends, and inside one that it receives. The same happens to a client.",
	Needs:   []Need{needsCluster, needsDefaults, needsTargets, needsPeers, needsKind(fault.Reset)},
	Share:   oneIn(3),
	Draw:    breakMessages,
}

// breakMessages picks a client too, because most messages of a server may be heartbeats of its peers.
func breakMessages(d *Draft) {
	hosts := []fault.Who{d.serverOfTurn(d.Turn)}
	if d.Menu.Clients > 0 {
		hosts = append(hosts, d.drawer().client())
	}
	for _, who := range hosts {
		for _, on := range []string{fault.OnSending, fault.OnReceiving} {
			d.Add(drawer{d.Menu, d.Key.Of(who.Kind).Of(on)}.breakMessage(who, on))
		}
	}
}

func (d drawer) breakMessage(who fault.Who, on string) fault.Clause {
	return fault.Clause{Kind: fault.Reset, Who: who, At: d.at(), On: on, Nth: d.nth(3)}
}
