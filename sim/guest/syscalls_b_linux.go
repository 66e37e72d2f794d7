//go:build zoobreak_exact && !386

package guest

import (
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/exact"
)

func init() { exact.HookSyscalls(systemCall) }

// systemCall handles the system calls of guests that concern simulated sockets or their disk.
func systemCall(call exact.Syscall) (r int, errno syscall.Errno, handled bool) {
	p, ok := exact.Current().(*Process)
	if !ok {
		return 0, 0, false
	}
	if fd := call.Int(0); firstSocket <= fd && fd < firstSocket+1<<20 {
		if s, ok := p.lent.find(fd); ok {
			r, errno = socketCall(s, call)
			return r, errno, true
		}
	}
	if p.files != nil {
		return p.files.Syscall(call)
	}
	return 0, 0, false
}

// socketCall makes a system call on a simulated socket.
func socketCall(s rawConn, call exact.Syscall) (int, syscall.Errno) {
	switch call.Trap() {
	case syscall.SYS_SETSOCKOPT:
		return 0, s.options.setsockopt(sockopt{call.Int(1), call.Int(2)}, callBytes(call, 3, call.Int(4)))
	case syscall.SYS_GETSOCKOPT:
		s.options.getsockopt(sockopt{call.Int(1), call.Int(2)}, callBytes(call, 3, int(*(*uint32)(call.Pointer(4)))))
		return 0, 0
	}
	c := s.c
	if c == nil {
		return 0, syscall.ENOTCONN
	}
	switch call.Trap() {
	case syscall.SYS_READ:
		return c.tryRead(callBytes(call, 1, call.Int(2)), false)
	case syscall.SYS_RECVFROM:
		return c.tryRead(callBytes(call, 1, call.Int(2)), call.Int(3)&syscall.MSG_PEEK != 0)
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		return c.tryWrite(callBytes(call, 1, call.Int(2)))
	}
	return 0, syscall.EOPNOTSUPP
}

// callBytes returns the memory that argument i points to. It must not be stored in the heap.
func callBytes(call exact.Syscall, i, size int) []byte {
	if size == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(call.Pointer(i)), size)
}
