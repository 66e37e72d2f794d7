//go:build zoobreak_exact

package guest

import (
	"fmt"
	"runtime"
	"sync"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// rawConn is the syscall.RawConn of a simulated socket. While a callback runs, it has a descriptor on
// which system calls behave as on a non-blocking socket.
type rawConn struct{ c *Conn }

// firstSocket is the lowest descriptor of a simulated socket. The kernel hands out none above 1<<30.
const firstSocket = 1<<30 + 1<<29

// lentSockets holds the sockets whose descriptor is in use, by descriptor minus firstSocket.
type lentSockets struct {
	mu    sync.Mutex
	slots []*Conn // nil: free
}

func (l *lentSockets) add(c *Conn) (slot int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for slot < len(l.slots) && l.slots[slot] != nil {
		slot++
	}
	if slot == len(l.slots) {
		l.slots = append(l.slots, c)
	}
	l.slots[slot] = c
	return slot
}

func (l *lentSockets) remove(slot int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.slots[slot] = nil
}

// find returns nil unless fd is the descriptor of a simulated socket.
func (l *lentSockets) find(fd int) *Conn {
	slot := fd - firstSocket
	if slot < 0 || slot >= 1<<20 {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if slot >= len(l.slots) {
		return nil
	}
	return l.slots[slot]
}

// lend calls f with a descriptor of the socket.
func (r rawConn) lend(f func(fd uintptr) bool) (done bool) {
	slot := r.c.p.lent.add(r.c)
	defer r.c.p.lent.remove(slot)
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
	return r.c.failure("raw-read", r.retry(f, &r.c.read, socket.Readable))
}

// Write implements syscall.RawConn.
func (r rawConn) Write(f func(fd uintptr) bool) error {
	return r.c.failure("raw-write", r.retry(f, &r.c.write, socket.Writable))
}

// retry calls f at once, and again whenever the socket is ready, until f is done.
func (r rawConn) retry(f func(fd uintptr) bool, d *deadline, wanted socket.Events) error {
	if runtime.GOOS != "linux" {
		return fmt.Errorf("zoobreak simulates SyscallConn on Linux only, not on %s", runtime.GOOS)
	}
	for first := true; ; first = false {
		err := r.c.block("poll", d, func() syscall.Errno {
			if first || r.c.socket.Ready()&(wanted|socket.Error|socket.HangUp) != 0 {
				return 0
			}
			return syscall.EAGAIN
		})
		if err != nil || r.lend(f) {
			return err
		}
	}
}
