//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// socketFile is a socket of the simulated host.
type socketFile struct {
	inert
	*socket.Socket
	edge uint64
}

func (s *socketFile) ready() (uint32, uint64) { return uint32(s.Ready()), s.edge }
func (s *socketFile) stat() syscall.Stat_t    { return statWithInode(syscall.S_IFSOCK|0o777, s.Inode) }
func (s *socketFile) close()                  { s.Close() }

func (h *host) newSocketFile(s *socket.Socket) *socketFile {
	f := &socketFile{Socket: s, edge: 1}
	s.Inode = h.newInode()
	s.Changed = func(socket.Events) {
		f.edge++
		h.changed()
	}
	return f
}

const socketFlags = syscall.SOCK_NONBLOCK | syscall.SOCK_CLOEXEC

func (t *thread) socket() result {
	family, kind, flags := t.int(0), t.int(1)&^socketFlags, syscall.O_RDWR|t.int(1)&socketFlags
	if family == syscall.AF_NETLINK {
		return t.openNetlink(t.int(2), flags)
	}
	if kind == syscall.SOCK_RAW || family == syscall.AF_PACKET {
		return t.refuse(fmt.Sprint("a raw socket of address family ", family), syscall.EPERM)
	}
	if family != syscall.AF_UNIX && !isSimulatedProtocol(t.int(2)) { // a program that probes for SCTP must not get TCP
		return fail(syscall.EPROTONOSUPPORT)
	}
	s, errno := t.host.sockets.Open(socket.Family(family), socket.Type(kind))
	if errno != 0 {
		return fail(errno)
	}
	return t.process.open(t.host.newSocketFile(s), flags)
}

// isSimulatedProtocol accepts Multipath TCP, which Go's listeners ask for, and which is TCP to a peer without it.
func isSimulatedProtocol(protocol int) bool {
	const multipathTCP = 262
	return protocol == 0 || protocol == syscall.IPPROTO_TCP || protocol == syscall.IPPROTO_UDP || protocol == multipathTCP
}

func (t *thread) socketpair() result {
	if t.int(0) != syscall.AF_UNIX {
		return fail(syscall.EOPNOTSUPP)
	}
	a, b, errno := t.host.sockets.Pair(socket.Type(t.int(1) &^ socketFlags))
	if errno != 0 {
		return fail(errno)
	}
	flags := syscall.O_RDWR | t.int(1)&socketFlags
	return t.openPair(t.Args[3], t.host.newSocketFile(a), t.host.newSocketFile(b), flags, flags)
}

// onSocket makes the handler of a call on a socket.
func onSocket(handle func(t *thread, d *description, s *socketFile) result) func(*thread) result {
	ordinary := on(syscall.ENOTSOCK, handle)
	return func(t *thread) result {
		if d, open := t.process.descriptors[t.int(0)]; open {
			if s, ok := d.file.(*netlinkFile); ok {
				return t.netlinkCall(d.description, s)
			}
		}
		return ordinary(t)
	}
}

const maxAddress = 128 // sizeof(struct sockaddr_storage)

func (t *thread) address(at uint64, size int) (socket.Addr, syscall.Errno) {
	address, errno := socket.ParseSockaddr(t.bytes(at, min(size, maxAddress)))
	if address.IP.IsValid() {
		t.host.endBoot()
	}
	return address, errno
}

// putSized stores a value in a buffer whose size is at an address, and the value's size there.
func (t *thread) putSized(value []byte, at, sizeAt uint64) result {
	if (at == 0 || sizeAt == 0) && t.host.rules.NullPointersIgnored {
		return 0
	}
	t.put(at, value[:max(0, min(len(value), int(load[int32](t, sizeAt))))])
	return store(t, sizeAt, int32(len(value)))
}

func (t *thread) bind(_ *description, s *socketFile) result {
	at, errno := t.address(t.Args[1], t.int(2))
	if errno != 0 {
		return fail(errno)
	}
	return fail(s.Bind(at))
}

func (t *thread) listen(_ *description, s *socketFile) result { return fail(s.Listen(t.int(1))) }

func (t *thread) shutdown(_ *description, s *socketFile) result {
	return fail(s.Shutdown(socket.How(t.int(1))))
}

func (t *thread) getsockname(_ *description, s *socketFile) result {
	return t.putSized(s.Local().Sockaddr(), t.Args[1], t.Args[2])
}

func (t *thread) getpeername(_ *description, s *socketFile) result {
	peer, errno := s.Peer()
	if errno != 0 {
		return fail(errno)
	}
	return t.putSized(peer.Sockaddr(), t.Args[1], t.Args[2])
}

func (t *thread) setsockopt(_ *description, s *socketFile) result {
	return fail(s.SetOption(t.option("set"), t.bytes(t.Args[3], t.int(4))))
}

func (t *thread) getsockopt(_ *description, s *socketFile) result {
	value, errno := s.GetOption(t.option("read"))
	if errno != 0 {
		return fail(errno)
	}
	return t.putSized(value[:max(0, min(len(value), int(load[int32](t, t.Args[4]))))], t.Args[3], t.Args[4])
}

// socketRequest is ioctl on a socket.
func (t *thread) socketRequest(s *socketFile, request int) result {
	switch status := s.Status(); {
	case t.host.rules.BasicSockets:
	case request == syscall.SIOCATMARK: // there is no urgent data
		return store(t, t.Args[2], int32(0))
	case request == syscall.TIOCOUTQ && status.State == socket.Listening:
		return fail(syscall.EINVAL)
	case request == syscall.TIOCOUTQ:
		return store(t, t.Args[2], int32(status.SendQueue))
	}
	return t.interfaceRequest(request)
}

// within returns the deadline of SO_RCVTIMEO or SO_SNDTIMEO.
func (t *thread) within(timeout time.Duration) int64 {
	if timeout == 0 {
		return never
	}
	return t.host.now() + int64(timeout)
}

func (t *thread) accept(d *description, s *socketFile) result  { return t.acceptWith(d, s, 0) }
func (t *thread) accept4(d *description, s *socketFile) result { return t.acceptWith(d, s, t.int(3)) }

func (t *thread) acceptWith(d *description, s *socketFile, flags int) result {
	timeout, _ := s.Timeouts()
	return t.untilReady(d.blocks(), t.within(timeout), func() result {
		accepted, peer, errno := s.Accept()
		if errno != 0 {
			return fail(errno)
		}
		if t.Args[1] != 0 {
			t.putSized(peer.Sockaddr(), t.Args[1], t.Args[2])
		}
		return t.process.open(t.host.newSocketFile(accepted), syscall.O_RDWR|flags&socketFlags)
	})
}

func (t *thread) connect(d *description, s *socketFile) result {
	to, errno := t.address(t.Args[1], t.int(2))
	if errno != 0 {
		return fail(errno)
	}
	t.host.guest.commands.connects(t.process.id)
	t.noteConnect(to.IP)
	t.noteDialer(s.Socket, to.IP.Port())
	if !d.blocks() {
		return fail(s.Connect(to))
	}
	_, timeout := s.Timeouts()
	return t.retry(wait{deadline: t.within(timeout), late: fail(syscall.EINPROGRESS), interrupted: restarts, attempt: func() result {
		switch errno := s.Connect(to); errno {
		case syscall.EINPROGRESS, syscall.EALREADY, syscall.EAGAIN:
			return blocked
		default:
			return fail(errno)
		}
	}})
}
