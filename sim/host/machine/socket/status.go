package socket

import (
	"net/netip"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
)

// State is the state of a socket as Linux numbers those of TCP. It uses them for the other protocols too.
type State uint8

// The states. A closed socket is gone at once, so none is in TIME_WAIT.
const (
	Established State = 1
	SynSent     State = 2
	FinWait2    State = 5
	Unconnected State = 7
	CloseWait   State = 8
	Listening   State = 10
)

// Status describes a socket to tools such as ss.
type Status struct {
	Family           Family
	Type             Type
	State            State
	Inode, PeerInode uint64
	Local, Remote    netip.AddrPort // in the form of the family
	Path             string
	V6Only           bool
	// The bytes that wait to be read and to be sent. A listener has its connections that wait, and its backlog.
	ReceiveQueue, SendQueue int
}

// Statuses describes the sockets that are open, oldest first.
func (st *Stack) Statuses() []Status {
	all := make([]Status, len(st.sockets))
	for i, s := range st.sockets {
		all[i] = s.Status()
	}
	return all
}

// Status describes the socket.
func (s *Socket) Status() Status {
	d := Status{Family: s.family, Type: s.typ, State: s.linuxState(), Inode: s.Inode, Path: s.path, V6Only: s.v6Only(), ReceiveQueue: s.in.size, SendQueue: s.unsent}
	if s.family != Unix {
		d.Local, d.Remote = s.Local().IP, netip.AddrPortFrom(s.family.wildcard(), 0)
	}
	if s.remote.IsValid() {
		d.Remote = s.family.present(s.remote).IP
	}
	if s.peer != nil && !s.peer.closed {
		d.PeerInode, d.SendQueue = s.peer.Inode, s.peer.in.charged()
	}
	if s.state == listening {
		d.ReceiveQueue, d.SendQueue = fifo.Len(&s.backlog), s.maxBacklog
	}
	return d
}

// Listed reports whether Linux shows the socket in its tables.
func (d Status) Listed() bool {
	return d.Family == Unix || d.State != Unconnected || d.Type == Datagram && d.Local.Port() != 0
}

func (s *Socket) linuxState() State {
	switch {
	case s.state == listening:
		return Listening
	case s.state == connecting:
		return SynSent
	case s.state != established && s.peer == nil:
		return Unconnected
	case s.gotFIN:
		return CloseWait
	case s.sentFIN:
		return FinWait2
	}
	return Established
}
