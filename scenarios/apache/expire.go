package apache

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
)

// Operator is a client that ends the sessions of others in the only way that ZooKeeper has: it resumes a session with its
// password, and closes it.
type Operator struct {
	observer *Observer
	net      net.Network
	sessions map[net.Conn]wire.SessionID // that have not been resumed yet
}

// NewOperator returns an Operator.
func (o *Observer) NewOperator(n net.Network) *Operator {
	return &Operator{o, n, map[net.Conn]wire.SessionID{}}
}

// Expire begins to end a session at a server.
func (p *Operator) Expire(server int, session wire.SessionID) {
	p.sessions[p.net.Dial(net.MakeAddr(p.observer.settings.Hosts[server-1], ClientPort))] = session
}

// NetEvent implements sim.Server. The server closes the connection.
func (p *Operator) NetEvent(_ clock.Now, ev net.Event) {
	var e wire.Encoder
	session, open := p.sessions[ev.Conn]
	mark := e.Begin()
	switch {
	case open && ev.Kind == net.Connected:
		(&wire.ConnectRequest{Session: session, Password: p.observer.passwords[session], TimeoutMillis: 1}).Encode(&e)
	case open && ev.Kind == net.Received:
		delete(p.sessions, ev.Conn)
		(&wire.Request{Op: wire.OpCloseSession}).Encode(&e) // with xid 0, as in an expiry
	default:
		return
	}
	e.End(mark)
	p.net.Send(ev.Conn, e.Buf)
}

// DiskDone implements sim.Server.
func (*Operator) DiskDone(clock.Now, disk.Done) {}

// Wake implements sim.Server.
func (*Operator) Wake(clock.Now) {}
