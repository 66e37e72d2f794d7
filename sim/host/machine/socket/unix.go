package socket

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
)

// unix is the calls on a unix socket. They never reach the network, and take no time.
type unix struct{ *Socket }

// Paths is the file system in which unix sockets have their names.
type Paths interface {
	// MakeSocket creates a socket file at a path that FindSocket has not found.
	MakeSocket(path string) (inode uint64, errno syscall.Errno)
	// FindSocket returns the inode of a file of any type.
	FindSocket(path string) (inode uint64, errno syscall.Errno)
}

// unixKey identifies the name of a bound socket.
type unixKey struct {
	inode uint64 // with Config.Paths
	name  string // otherwise, and for an abstract name
	typ   Type   // of an abstract name: each type has its own
}

// The defaults of net.core.somaxconn and net.unix.max_dgram_qlen.
const (
	maxBacklog   = 4096
	maxDatagrams = 512
)

func (s unix) bind(at Addr) (errno syscall.Errno) {
	switch {
	case at.Family != Unix || len(at.Path) > sizeUnix-2:
		return syscall.EINVAL
	case at.Path == "" && s.path != "":
		return 0
	case at.Path == "":
		at.Path = fmt.Sprintf("\x00%05x", s.id)
	}
	switch taken := s.taken(at); {
	case s.path != "" && (at.abstract() || !taken):
		return syscall.EINVAL
	case taken:
		return syscall.EADDRINUSE
	}
	key := s.keyOf(at)
	if paths := s.st.cfg.Paths; paths != nil && !at.abstract() {
		key = unixKey{}
		if key.inode, errno = paths.MakeSocket(at.Path); errno != 0 {
			return errno
		}
	}
	s.path, s.key, s.st.unixNames[key] = at.Path, key, s.Socket
	return 0
}

// taken reports whether a name is in use. A file keeps its path when its socket closes.
func (s unix) taken(a Addr) bool {
	if paths := s.st.cfg.Paths; paths != nil && !a.abstract() {
		_, errno := paths.FindSocket(a.Path)
		return errno == 0
	}
	return s.st.unixNames[s.keyOf(a)] != nil
}

func (s unix) keyOf(a Addr) unixKey {
	if a.abstract() {
		return unixKey{name: a.Path, typ: s.typ}
	}
	return unixKey{name: a.Path}
}

// find returns the socket that is bound to an address.
func (s unix) find(a Addr) (found *Socket, errno syscall.Errno) {
	if a.Family != Unix || a.Path == "" || len(a.Path) > sizeUnix-2 {
		return nil, syscall.EINVAL
	}
	key, missing := s.keyOf(a), syscall.ECONNREFUSED
	switch paths := s.st.cfg.Paths; {
	case a.abstract():
	case paths == nil:
		missing = syscall.ENOENT
	default:
		key = unixKey{}
		if key.inode, errno = paths.FindSocket(a.Path); errno != 0 {
			if daemon := s.st.syslogAt(a); daemon != nil {
				return daemon, 0
			}
			return nil, errno
		}
	}
	if found = s.st.unixNames[key]; found == nil {
		return nil, missing
	}
	return found, 0
}

// findPeer is find for a socket to connect or send to.
func (s unix) findPeer(a Addr) (*Socket, syscall.Errno) {
	peer, errno := s.find(a)
	if errno == 0 && peer.typ != s.typ {
		return nil, syscall.EPROTOTYPE
	}
	return peer, errno
}

func (s unix) listen(backlog int) syscall.Errno {
	if s.path == "" || s.state == established {
		return syscall.EINVAL
	}
	s.state, s.maxBacklog = listening, int(min(uint(backlog), maxBacklog))
	s.peerCredentials = s.st.caller()
	return 0
}

func join(a, b *Socket) {
	a.peer, a.state = b, established
	b.peer, b.state = a, established
}

func (s unix) connect(to Addr) syscall.Errno {
	if s.typ == Datagram {
		return s.connectDatagrams(to)
	}
	l, errno := s.findPeer(to)
	switch {
	case errno != 0:
		return errno
	case l.state != listening || l.readShut:
		return syscall.ECONNREFUSED
	case fifo.Len(&l.backlog) > l.maxBacklog:
		return syscall.EAGAIN
	case s.state == established:
		return syscall.EISCONN
	case s.state == listening:
		return syscall.EINVAL
	}
	c := s.st.newSocket(Unix, s.typ)
	c.path = l.path
	c.peerCredentials, s.peerCredentials = s.st.caller(), l.peerCredentials
	if l.enabled(soPassCred) {
		c.SetInt(soPassCred, 1)
	}
	join(s.Socket, c)
	fifo.Push(&l.backlog, c)
	l.notify(Readable)
	return 0
}

func (s unix) connectDatagrams(to Addr) (errno syscall.Errno) {
	var peer *Socket
	if to.Family != Unspecified {
		if peer, errno = s.findPeer(to); errno != 0 {
			return errno
		}
		if peer.peer != nil && peer.peer != s.Socket {
			return syscall.EPERM
		}
	}
	s.setPeer(peer)
	return 0
}

// setPeer connects a datagram socket. What its former peer has sent is dropped.
func (s unix) setPeer(peer *Socket) {
	old := s.peer
	if s.peer = peer; old == nil || old == peer || s.in.empty() {
		return
	}
	s.in.discard()
	if !old.closed && old.peer == s.Socket {
		old.err = syscall.ECONNRESET
		old.notify(Error)
	}
}

func (s unix) send(b []byte, to Addr, e Enclosure) (int, syscall.Errno) {
	switch {
	case s.typ == SeqPacket && s.err != 0:
		return 0, s.takeError()
	case s.typ == SeqPacket:
		return s.sendMessage(b, Addr{}, e)
	case s.typ == Datagram:
		return s.sendMessage(b, to, e)
	case to.Family != Unspecified && s.state == established:
		return 0, syscall.EISCONN
	case to.Family != Unspecified:
		return 0, syscall.EOPNOTSUPP
	case s.peer == nil:
		return 0, syscall.ENOTCONN
	case s.writeShut:
		return 0, syscall.EPIPE
	case len(b) == 0:
		return 0, 0
	case s.peer.closed || s.peer.readShut:
		return 0, syscall.EPIPE
	case s.room(s.peer) <= 0:
		return 0, syscall.EAGAIN
	}
	return s.write(b, s.seal(e)), 0
}

// write adds to the peer's stream what it has room for.
func (s unix) write(b []byte, e envelope) (n int) {
	const maxWrite = 36 << 10 // about what Linux puts into one buffer
	for ; n < len(b) && s.room(s.peer) > 0; e.rights = nil {
		size, overhead := min(len(b)-n, s.room(s.peer)), 0
		if s.st.cfg.Detailed {
			size = min(len(b)-n, s.options.sendBuffer/2-64, maxWrite)
			overhead = writeOverhead(size)
		}
		s.peer.in.push(message{envelope: e, data: slices.Clone(b[n : n+size]), overhead: overhead})
		n += size
	}
	s.peer.notify(Readable)
	return n
}

func (s unix) seal(e Enclosure) envelope {
	if e.Sender != nil {
		return envelope{rights: e.Rights, credentials: *e.Sender}
	}
	return envelope{rights: e.Rights, credentials: s.st.caller()}
}

// room returns how many bytes the socket may add to the receive buffer of another.
func (s unix) room(peer *Socket) int {
	if s.typ != Stream && len(peer.in.messages) > maxDatagrams {
		return 0
	}
	return s.options.sendBuffer - peer.in.charged()
}

func (s unix) sendMessage(b []byte, to Addr, e Enclosure) (n int, errno syscall.Errno) {
	peer := s.peer
	switch {
	case to.Family == Unspecified && peer == nil:
		return 0, syscall.ENOTCONN
	case len(b) > s.options.sendBuffer-32:
		return 0, syscall.EMSGSIZE
	case s.err != 0:
		return 0, s.takeError()
	case s.writeShut:
		return 0, syscall.EPIPE
	case to.Family != Unspecified:
		if peer, errno = s.findPeer(to); errno != 0 {
			return 0, errno
		}
	}
	switch {
	case peer == s.st.syslog:
		s.st.cfg.Syslog(b)
		return len(b), 0
	case peer.peer != nil && peer.peer != s.Socket:
		return 0, syscall.EPERM
	case peer.closed && s.typ == Datagram:
		s.setPeer(nil)
		return 0, syscall.ECONNREFUSED
	case peer.closed || peer.readShut:
		return 0, syscall.EPIPE
	case s.room(peer) <= 0:
		return 0, syscall.EAGAIN
	}
	m := message{envelope: s.seal(e), data: slices.Clone(b), sender: s.Socket, overhead: messageOverhead}
	m.arrived = peer.arrival()
	peer.in.push(m)
	peer.notify(Readable)
	return len(b), 0
}

// source is the address that a receiver sees.
func (s unix) source() Addr {
	if s.path == "" {
		return Addr{}
	}
	return s.Local()
}

func (s unix) receive(b []byte, peek bool) (m Message, errno syscall.Errno) {
	var e envelope
	switch {
	case s.typ == Stream && s.state != established:
		return m, syscall.EINVAL
	case s.typ == SeqPacket && s.state != established:
		return m, syscall.ENOTCONN
	case s.err != 0 && (s.typ != Stream || s.in.empty()):
		return m, s.takeError()
	case s.in.empty() && s.readShut && s.typ != Datagram:
		return m, 0
	case s.in.empty():
		return m, syscall.EAGAIN
	case s.typ == Stream:
		m, e = s.in.readWrites(b, peek, s.enabled(soPassCred))
		m.From = unix{s.peer}.source()
	default:
		m, e = s.in.pop(b, peek)
	}
	m.Control = s.control(e)
	if s.typ == Datagram {
		s.st.wakeUnixSenders()
	} else {
		s.peer.notify(Writable)
	}
	return m, 0
}

// wakeUnixSenders wakes the sockets that may wait for room in a socket that does not know them: a listener or a datagram socket.
func (st *Stack) wakeUnixSenders() {
	for _, s := range st.sockets {
		if s.family == Unix && (s.typ == Datagram || s.state == unconnected) {
			s.notify(Writable)
		}
	}
}

func (s unix) shutdown(how How) syscall.Errno {
	s.shut(how)
	if s.peer != nil && s.typ != Datagram {
		s.peer.shut([...]How{ShutRead: ShutWrite, ShutWrite: ShutRead, ShutBoth: ShutBoth}[how])
	}
	return 0
}

func (s unix) release() {
	if s.st.unixNames[s.key] == s.Socket {
		delete(s.st.unixNames, s.key)
	}
	if s.peer != nil && s.typ != Datagram {
		if !s.in.empty() {
			s.peer.err = syscall.ECONNRESET
		}
		s.peer.shut(ShutBoth)
	}
	for fifo.Len(&s.backlog) > 0 {
		c := fifo.Pop(&s.backlog)
		c.peer.err = syscall.ECONNRESET
		c.Close()
	}
	if s.peer = nil; s.typ == Datagram || s.state == listening {
		s.st.wakeUnixSenders()
	}
}

func (s unix) ready() Events {
	e := s.commonEvents()
	if s.typ != Datagram && s.state == unconnected {
		e |= HangUp
	}
	if s.state != listening && (s.peer == nil || s.writable()) {
		e |= Writable
	}
	return e
}

// writable reports whether poll invites a write. On Linux that takes more room than a write needs.
func (s unix) writable() bool {
	if s.st.cfg.Detailed && s.typ == Stream {
		return s.peer.in.charged() <= s.options.sendBuffer/4
	}
	return s.room(s.peer) > 0
}
