package node

import (
	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/wire"
)

// link is one connection of any channel.
type link struct {
	conn    Conn
	channel Channel
	peer    ID   // who was dialed; 0 if the connection was accepted
	from    ID   // who says that it dialed; 0: nobody yet
	closed  bool // it is no longer in Node.conns
	framer  wire.Framer
	client  *client // ClientChannel
}

// receiveOne is the receive stage: one event of one connection.
func (n *Node) receiveOne() bool {
	ev := fifo.Pop(&n.received)
	switch ev.Kind {
	case Opened:
		n.opened(ev)
	case Received:
		n.receive(ev)
	case Closed:
		n.lost(ev.Conn)
	case DialFailed:
		n.dialFailed(ev)
	case HasRoom:
		n.hearRoom(ev.Conn)
	}
	return true
}

func (n *Node) opened(ev Event) {
	l := &link{conn: ev.Conn, channel: ev.Channel, peer: ev.Peer}
	l.framer.Max = n.maxFrame(l)
	n.conns[ev.Conn] = l
	switch {
	case l.channel == ElectionChannel && l.peer != 0:
		n.electionOpened(l.peer, l.conn)
	case l.channel == QuorumChannel && l.peer != 0:
		if n.follower == nil || n.follower.leader != l.peer || n.follower.conn != 0 {
			n.closeConn(l.conn) // dialed in an earlier life as a follower
			return
		}
		n.leaderOpened(l.conn)
	case l.channel == ClientChannel && !n.serving() && !n.readOnly.open() && !n.moving:
		n.closeConn(l.conn) // clients try another server
	case l.channel == ClientChannel:
		l.client = &client{conn: l.conn, who: n.policy.Arrives(ev.Host, ev.Subject), asker: n.askerOf(l.conn), out: outgoing{ahead: n.cfg.sendAhead()}}
		n.clients.add(l.client)
	default:
		n.admitStranger(l)
	}
}

func (n *Node) dialFailed(ev Event) {
	switch {
	case ev.Channel == ElectionChannel:
		n.electionLost(ev.Peer)
	case n.follower != nil && n.follower.leader == ev.Peer:
		n.leaderRefused()
	}
}

func (n *Node) receive(ev Event) {
	l := n.conns[ev.Conn]
	if l == nil {
		return // closed from this side meanwhile
	}
	l.framer.Feed(ev.Data)
	n.hearFrames(l)
}

// hearFrames takes in what has come whole. What a client asks for waits while there is no
// room for the answers.
func (n *Node) hearFrames(l *link) {
	for !l.closed && !l.waitsForRoom() {
		frame, ok, err := l.framer.Next()
		if err != nil {
			n.unreadable(l, err)
			return
		}
		if !ok {
			return
		}
		n.hearFrame(l, frame)
	}
}

func (n *Node) hearFrame(l *link, frame []byte) {
	switch l.channel {
	case ClientChannel:
		n.hearClient(l.client, frame)
	case ElectionChannel:
		x, err := decodeNotification(frame)
		switch {
		case err != nil:
			n.unreadable(l, err)
		case n.member(x.from):
			n.knownAs(l, x.from)
			n.election.inbox = append(n.election.inbox, ballot{x, l.conn})
		case n.cfg.ReconfigEnabled: // it may have left, or be about to join; it stays a stranger
			n.election.inbox = append(n.election.inbox, ballot{x, l.conn})
		}
	case QuorumChannel:
		p, err := decodePacket(frame)
		switch {
		case err != nil:
			n.unreadable(l, err)
		case n.follower != nil && n.follower.conn == l.conn:
			n.hearLeader(p)
		case n.leader != nil && l.peer == 0:
			n.hearLearner(l.conn, p)
		default:
			n.hangUp(l.conn) // this server does not lead (any more, or yet)
		}
	}
}

// unreadable ends a connection on which comes what is no message. Between servers that is
// not expected.
func (n *Node) unreadable(l *link, err error) {
	if l.channel != ClientChannel {
		n.unexpected(decodable, err.Error())
	}
	n.hangUp(l.conn)
}

// hangUp ends a connection from this side, and lets go of what it was for.
func (n *Node) hangUp(c Conn) {
	l := n.conns[c]
	n.closeConn(c)
	if l != nil {
		n.gone(l)
	}
}

// lost handles the end of a connection that the other side, or the network, ended.
func (n *Node) lost(c Conn) {
	l := n.conns[c]
	if l == nil {
		return
	}
	l.closed = true
	delete(n.conns, c)
	n.gone(l)
}

// gone lets go of what a connection was for.
func (n *Node) gone(l *link) {
	n.forgetStranger(l)
	n.forgetCaller(l)
	switch c := l.conn; {
	case l.client != nil:
		n.forgetClient(l.client)
	case l.channel == ElectionChannel && l.peer != 0:
		n.electionLost(l.peer)
	case n.follower != nil && n.follower.conn == c:
		n.leaderLost()
	case n.leader != nil && l.channel == QuorumChannel:
		n.learnerLost(c)
	}
}
