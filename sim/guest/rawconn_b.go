//go:build zoobreak_exact

package guest

import (
	"fmt"
	"io"
	stdnet "net"
	"os"
	"runtime"
	"sync"
	"syscall"
)

// rawConn is the syscall.RawConn of a simulated socket. While a callback runs, it has a descriptor on
// which system calls behave as on a non-blocking socket.
type rawConn struct {
	p       *Process
	c       *Conn // nil: a listener, or a socket that is not connected yet
	options *socketOptions
}

// firstSocket is the lowest descriptor of a simulated socket. The kernel hands out none above 1<<30.
const firstSocket = 1<<30 + 1<<29

// lentSockets holds the sockets whose descriptor is in use, by descriptor minus firstSocket.
type lentSockets struct {
	mu    sync.Mutex
	slots []rawConn // a free slot is the zero value
}

func (l *lentSockets) add(r rawConn) (slot int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for slot < len(l.slots) && l.slots[slot].p != nil {
		slot++
	}
	if slot == len(l.slots) {
		l.slots = append(l.slots, r)
	}
	l.slots[slot] = r
	return slot
}

func (l *lentSockets) remove(slot int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.slots[slot] = rawConn{}
}

func (l *lentSockets) find(fd int) (r rawConn, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if slot := fd - firstSocket; slot < len(l.slots) {
		r = l.slots[slot]
	}
	return r, r.p != nil
}

// lend calls f with a descriptor of the socket.
func (r rawConn) lend(f func(fd uintptr) bool) (done bool) {
	slot := r.p.lent.add(r)
	defer r.p.lent.remove(slot)
	return f(uintptr(firstSocket + slot))
}

// Control implements syscall.RawConn. Where system calls are not simulated it skips f, which can
// only be there to set options.
func (r rawConn) Control(f func(fd uintptr)) error {
	if runtime.GOOS == "linux" {
		r.lend(func(fd uintptr) bool { f(fd); return true })
	}
	return nil
}

// Read implements syscall.RawConn.
func (r rawConn) Read(f func(fd uintptr) bool) error {
	return r.retry("raw-read", f, func(c *Conn) (*deadline, bool) {
		return &c.read, len(c.buf) > 0 || c.drain || c.err != nil
	})
}

// Write implements syscall.RawConn.
func (r rawConn) Write(f func(fd uintptr) bool) error {
	return r.retry("raw-write", f, func(c *Conn) (*deadline, bool) {
		return &c.write, c.hasRoom() || c.mute || c.err != nil
	})
}

// readiness returns the deadline of a direction, and whether a call in it would not fail with EAGAIN.
// It is called with c.mu held.
type readiness func(c *Conn) (d *deadline, ready bool)

// retry calls f at once, and again whenever the socket is ready, until f is done.
func (r rawConn) retry(op string, f func(fd uintptr) bool, state readiness) error {
	if r.c == nil {
		return syscall.EINVAL
	}
	if runtime.GOOS != "linux" {
		return r.c.failure(op, fmt.Errorf("zoobreak simulates SyscallConn on Linux only, not on %s", runtime.GOOS))
	}
	for first := true; ; first = false {
		if err := r.c.awaitReady(state, first); err != nil {
			return r.c.failure(op, err)
		}
		if r.lend(f) {
			return nil
		}
	}
}

// awaitReady returns why the socket cannot be used. Unless first is set, it waits until it is ready.
func (c *Conn) awaitReady(state readiness, first bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for {
		d, ready := state(c)
		switch {
		case c.closed:
			return stdnet.ErrClosed
		case d.passed():
			return os.ErrDeadlineExceeded
		case first || ready:
			return nil
		}
		c.awaitChange()
	}
}

// tryRead is a read that does not wait. With peek the bytes stay unread.
func (c *Conn) tryRead(b []byte, peek bool) (n int, errno syscall.Errno) {
	defer c.reopenWindow()
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case len(c.buf) > 0:
		if n = copy(b, c.buf); !peek {
			c.buf = c.buf[n:]
		}
	case c.drain || c.err == io.EOF:
	case c.err != nil:
		errno = c.errno()
	default:
		errno = syscall.EAGAIN
	}
	return n, errno
}

// tryWrite is a write that does not wait, and so may be short.
func (c *Conn) tryWrite(b []byte) (int, syscall.Errno) {
	c.p.reachPoint(netWrite)
	n, errno := c.reserve(len(b))
	if n > 0 {
		c.pass(b[:n])
	}
	return n, errno
}

func (c *Conn) reserve(size int) (int, syscall.Errno) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.mute || c.err != nil:
		return 0, c.errno()
	case !c.hasRoom():
		return 0, syscall.EAGAIN
	}
	size = min(size, buffered)
	c.ahead += size
	return size, 0
}

// errno is the error of a connection that has ended.
func (c *Conn) errno() syscall.Errno {
	if errno, ok := c.err.(syscall.Errno); ok {
		return errno
	}
	return syscall.EPIPE
}
