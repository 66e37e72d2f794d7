//go:build linux && (amd64 || arm64)

package arch

import "syscall"

// Transfer is a call of pread64 or pwrite64 on /proc/PID/mem.
type Transfer struct {
	Number  uintptr
	Address uint64
	Bytes   []byte
}

// The thread of TransferAsTracer shares all with its caller, which waits as in vfork. A debugger of this process does not follow it.
const (
	//lint:ignore U1000 only the assembly code uses it
	tracerFlags = syscall.CLONE_VM | syscall.CLONE_FS | syscall.CLONE_FILES | syscall.CLONE_SIGHAND | syscall.CLONE_THREAD |
		syscall.CLONE_VFORK | syscall.CLONE_UNTRACED
	//lint:ignore U1000 only the assembly code uses it
	ptraceSeize = 0x4206
)

// TransferAsTracer starts a thread that attaches to a process with ptrace, makes the transfers on the descriptor memory, and
// exits. It makes them even if it cannot attach. The thread runs no Go code, uses no stack, and blocks all signals.
//
// It returns when the thread has begun to exit. Tid is that of the thread, or the negated error of clone. Result is that of the
// last transfer, which is the first one that has failed. There must be at least one.
//
//go:noescape
func TransferAsTracer(pid, memory int, all []Transfer) (tid, result int)
