//go:build zoobreak_exact

package exact

import (
	"syscall"
	"unsafe"
)

// Syscall is a call of syscall.Syscall or Syscall6 by a guest. It is valid on the calling goroutine only.
type Syscall struct {
	trap   uintptr
	args   [6]uintptr
	lo, hi uintptr // the bounds of the stack when the call was made
}

// Trap returns the number of the system call.
func (c Syscall) Trap() uintptr { return c.trap }

// Int returns argument i, from 0.
func (c Syscall) Int(i int) int { return int(c.args[i]) }

// Pointer returns argument i as an address. It may point into the caller's stack, which moves, so it
// must never be stored in the heap.
//
//go:nosplit
//go:norace
func (c Syscall) Pointer(i int) unsafe.Pointer {
	a := c.args[i]
	if c.lo <= a && a < c.hi {
		_, now := guestStack()
		a += now - c.hi
	}
	return *(*unsafe.Pointer)(unsafe.Pointer(&a))
}

// HookSyscalls has f called for the system calls of guests, except the raw ones. A call that f does
// not handle goes to the kernel.
func HookSyscalls(f func(Syscall) (r int, err syscall.Errno, handled bool)) {
	syscallHook = func(trap uintptr, args [6]uintptr, lo, hi uintptr) (uintptr, syscall.Errno, bool) {
		r, err, handled := f(Syscall{trap, args, lo, hi})
		if err != 0 {
			r = -1
		}
		return uintptr(r), err, handled
	}
}

//go:linkname syscallHook syscall.exactSyscallHook
var syscallHook func(trap uintptr, args [6]uintptr, lo, hi uintptr) (r uintptr, err syscall.Errno, handled bool)

//go:linkname guestStack runtime.exactGuestStack
func guestStack() (lo, hi uintptr)
