//go:build zoobreak_exact && !386

package guest

import (
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// socketCall handles a system call if it is on a descriptor that a rawConn has lent.
func (p *Process) socketCall(call exact.Syscall) (r int, errno syscall.Errno, handled bool) {
	if call.Trap() == syscall.SYS_PPOLL {
		return p.poll(call)
	}
	c := p.lent.find(call.Int(0))
	if c == nil {
		return 0, 0, false
	}
	switch call.Trap() {
	case syscall.SYS_READ, syscall.SYS_RECVFROM:
		r, errno = c.receiveCall(call)
		if r > 0 {
			c.awaitCPU()
		}
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		r, errno = c.sendCall(call)
	case syscall.SYS_SHUTDOWN:
		errno = c.try(func() syscall.Errno { return c.socket.Shutdown(socket.How(call.Int(1))) })
	default:
		errno = withStacks(func() syscall.Errno { return c.controlCall(call) })
	}
	return r, errno, true
}

func (c *Conn) receiveCall(call exact.Syscall) (int, syscall.Errno) {
	recvfrom := call.Trap() == syscall.SYS_RECVFROM
	defer c.flush()
	c.mu.Lock()
	defer c.mu.Unlock()
	buffer, peek := callBytes(call, 1, call.Int(2)), recvfrom && call.Int(3)&syscall.MSG_PEEK != 0
	m, errno := c.socket.Receive(buffer, peek)
	if !peek {
		c.noteTransfer(buffer[:min(m.N, len(buffer))], false)
	}
	if errno == 0 && recvfrom && call.Int(4) != 0 {
		copyOut(call, 4, m.From.Sockaddr())
	}
	return m.N, errno
}

func (c *Conn) sendCall(call exact.Syscall) (n int, errno syscall.Errno) {
	var to socket.Addr
	if call.Trap() == syscall.SYS_SENDTO && call.Int(4) != 0 {
		if to, errno = socket.ParseSockaddr(callBytes(call, 4, call.Int(5))); errno != 0 {
			return 0, errno
		}
	}
	c.awaitCPU()
	c.p.reachPoint(netWrite)
	errno = c.try(func() (errno syscall.Errno) {
		data := callBytes(call, 1, call.Int(2))
		n, errno = c.socket.Send(data, to)
		c.noteTransfer(data[:n], true)
		return errno
	})
	return n, errno
}

// fionread is the ioctl that counts unread bytes.
const fionread = 0x541b

// controlCall handles the calls that neither send nor receive.
func (c *Conn) controlCall(call exact.Syscall) syscall.Errno {
	option := socket.Option{Level: call.Int(1), Name: call.Int(2)}
	switch trap := call.Trap(); {
	case trap == syscall.SYS_SETSOCKOPT:
		return c.socket.SetOption(option, callBytes(call, 3, call.Int(4)))
	case trap == syscall.SYS_GETSOCKOPT:
		value, errno := c.socket.GetOption(option)
		if errno == 0 {
			copyOut(call, 3, value)
		}
		return errno
	case trap == syscall.SYS_IOCTL && call.Int(1) == fionread:
		n, errno := c.socket.Pending()
		*(*int32)(call.Pointer(2)) = int32(n)
		return errno
	}
	return syscall.EOPNOTSUPP
}

// pollFD is struct pollfd.
type pollFD struct {
	fd              int32
	events, revents int16
}

const (
	pollInvalid  = 0x20 // POLLNVAL
	pollInterval = time.Millisecond
)

// poll handles a ppoll whose first descriptor is a simulated socket. It waits by checking at intervals.
func (p *Process) poll(call exact.Syscall) (ready int, errno syscall.Errno, handled bool) {
	if call.Int(0) == 0 || call.Int(1) <= 0 {
		return 0, 0, false
	}
	fds := unsafe.Slice((*pollFD)(call.Pointer(0)), call.Int(1))
	if p.lent.find(int(fds[0].fd)) == nil {
		return 0, 0, false
	}
	left := time.Duration(1<<63 - 1)
	if call.Int(2) != 0 {
		left = time.Duration((*syscall.Timespec)(call.Pointer(2)).Nano())
	}
	for ; ; left -= pollInterval {
		if ready = p.pollOnce(fds); ready > 0 || left <= 0 {
			return ready, 0, true
		}
		time.Sleep(min(left, pollInterval))
	}
}

func (p *Process) pollOnce(fds []pollFD) (ready int) {
	for i := range fds {
		f := &fds[i]
		f.revents = 0
		if c := p.lent.find(int(f.fd)); c != nil {
			stacks.Lock()
			f.revents = int16(c.socket.Ready() & (socket.Events(f.events) | socket.Error | socket.HangUp))
			stacks.Unlock()
		} else if f.fd >= 0 {
			f.revents = pollInvalid
		}
		ready += boolInt(f.revents != 0)
	}
	return ready
}

// copyOut writes a result to the buffer in argument i, and its size to where argument i+1 points.
func copyOut(call exact.Syscall, i int, b []byte) {
	size := (*uint32)(call.Pointer(i + 1))
	*size = uint32(copy(callBytes(call, i, int(*size)), b))
}

// callBytes returns the memory that argument i points to. It must not be stored in the heap.
func callBytes(call exact.Syscall, i, size int) []byte {
	if size == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(call.Pointer(i)), size)
}
