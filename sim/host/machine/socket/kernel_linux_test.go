//go:build amd64 || arm64

package socket_test

import (
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// linux is the system calls of this process as a system.
type linux struct{ pause time.Duration }

func (linux) open(f socket.Family, t socket.Type) (handle, syscall.Errno) {
	fd, _, errno := syscall.Syscall(syscall.SYS_SOCKET, uintptr(f), uintptr(t)|syscall.SOCK_NONBLOCK, 0)
	return descriptor{fd, t}, errno
}

func (linux) pair(t socket.Type) (handle, handle) {
	fds, err := syscall.Socketpair(syscall.AF_UNIX, int(t)|syscall.SOCK_NONBLOCK, 0)
	if err != nil {
		panic(err)
	}
	return descriptor{uintptr(fds[0]), t}, descriptor{uintptr(fds[1]), t}
}

func (linux) unlink(path string) { syscall.Unlink(path) }
func (l linux) settle()          { time.Sleep(l.pause) }

type descriptor struct {
	fd  uintptr
	typ socket.Type
}

// sockaddr is a struct sockaddr_storage and its length.
type sockaddr struct {
	bytes [128]byte
	size  uint32
}

func newSockaddr() *sockaddr { return &sockaddr{size: 128} }

func (a *sockaddr) parse(errno syscall.Errno) socket.Addr {
	if errno != 0 {
		return socket.Addr{}
	}
	parsed, _ := socket.ParseSockaddr(a.bytes[:a.size])
	return parsed
}

func (d descriptor) withAddress(trap uintptr, a socket.Addr) syscall.Errno {
	b := a.Sockaddr()
	if b == nil {
		b = make([]byte, 28) // AF_UNSPEC
	}
	_, _, errno := syscall.Syscall(trap, d.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)))
	return errno
}

func (d descriptor) withInt(trap uintptr, n int) syscall.Errno {
	_, _, errno := syscall.Syscall(trap, d.fd, uintptr(n), 0)
	return errno
}

func (d descriptor) forAddress(trap, flags uintptr) (uintptr, socket.Addr, syscall.Errno) {
	a := newSockaddr()
	r, _, errno := syscall.Syscall6(trap, d.fd, uintptr(unsafe.Pointer(&a.bytes)), uintptr(unsafe.Pointer(&a.size)), flags, 0, 0)
	return r, a.parse(errno), errno
}

func (d descriptor) Bind(a socket.Addr) syscall.Errno { return d.withAddress(syscall.SYS_BIND, a) }
func (d descriptor) Connect(a socket.Addr) syscall.Errno {
	return d.withAddress(syscall.SYS_CONNECT, a)
}
func (d descriptor) Listen(n int) syscall.Errno { return d.withInt(syscall.SYS_LISTEN, n) }
func (d descriptor) Shutdown(h socket.How) syscall.Errno {
	return d.withInt(syscall.SYS_SHUTDOWN, int(h))
}
func (d descriptor) Close() { d.withInt(syscall.SYS_CLOSE, 0) }

func (d descriptor) accept() (handle, socket.Addr, syscall.Errno) {
	fd, from, errno := d.forAddress(syscall.SYS_ACCEPT4, syscall.SOCK_NONBLOCK)
	return descriptor{fd, d.typ}, from, errno
}

func (d descriptor) Local() socket.Addr {
	_, a, _ := d.forAddress(syscall.SYS_GETSOCKNAME, 0)
	return a
}

func (d descriptor) Peer() (socket.Addr, syscall.Errno) {
	_, a, errno := d.forAddress(syscall.SYS_GETPEERNAME, 0)
	return a, errno
}

func (d descriptor) Send(b []byte, to socket.Addr) (int, syscall.Errno) {
	a := to.Sockaddr()
	n, _, errno := syscall.Syscall6(syscall.SYS_SENDTO, d.fd, uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)),
		syscall.MSG_NOSIGNAL, uintptr(unsafe.Pointer(unsafe.SliceData(a))), uintptr(len(a)))
	return max(int(n), 0), errno
}

func (d descriptor) Receive(b []byte, peek bool) (socket.Message, syscall.Errno) {
	var flags uintptr
	if peek {
		flags = syscall.MSG_PEEK
	}
	if d.typ != socket.Stream {
		flags |= syscall.MSG_TRUNC
	}
	a := newSockaddr()
	r, _, errno := syscall.Syscall6(syscall.SYS_RECVFROM, d.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), flags,
		uintptr(unsafe.Pointer(&a.bytes)), uintptr(unsafe.Pointer(&a.size)))
	size := max(int(r), 0)
	return socket.Message{N: min(size, len(b)), Size: size, From: a.parse(errno)}, errno
}

func (d descriptor) SetOption(o socket.Option, b []byte) syscall.Errno {
	_, _, errno := syscall.Syscall6(syscall.SYS_SETSOCKOPT, d.fd, uintptr(o.Level), uintptr(o.Name), uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), 0)
	return errno
}

func (d descriptor) GetOption(o socket.Option) ([]byte, syscall.Errno) {
	b, size := make([]byte, 16), uint32(16)
	_, _, errno := syscall.Syscall6(syscall.SYS_GETSOCKOPT, d.fd, uintptr(o.Level), uintptr(o.Name), uintptr(unsafe.Pointer(&b[0])), uintptr(unsafe.Pointer(&size)), 0)
	if errno != 0 {
		return nil, errno
	}
	return b[:size], 0
}

func (d descriptor) Pending() (int, syscall.Errno) {
	var n int32
	_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, d.fd, syscall.TIOCINQ, uintptr(unsafe.Pointer(&n)))
	return int(n), errno
}

func (d descriptor) Ready() socket.Events {
	f := struct {
		fd              int32
		events, revents int16
	}{fd: int32(d.fd), events: int16(socket.Readable | socket.Writable | socket.ReadHangUp)}
	for errno := syscall.EINTR; errno == syscall.EINTR; {
		var now syscall.Timespec
		_, _, errno = syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&f)), 1, uintptr(unsafe.Pointer(&now)), 0, 0, 0)
	}
	return socket.Events(f.revents)
}
