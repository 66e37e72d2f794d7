//go:build zoobreak_exact && !386

package guest

import (
	"fmt"
	"strings"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func init() { exact.HookSyscalls(systemCall) }

// systemCall handles the system calls of guests that concern simulated sockets, /proc or their disk.
func systemCall(call exact.Syscall) (r int, errno syscall.Errno, handled bool) {
	p, ok := exact.Current().(*Process)
	if !ok {
		return 0, 0, false
	}
	if r, errno, handled = p.socketCall(call); !handled {
		r, errno, handled = p.procCall(call)
	}
	if !handled && p.files != nil {
		r, errno, handled = p.files.Syscall(call)
	}
	switch {
	case !handled:
		p.noteRealFile(call)
		p.notePrinted(call)
	case errno == syscall.EOPNOTSUPP: // ENOSYS is left out: it makes callers fall back to a call that is simulated
		p.refused(fmt.Sprintf("make system call %d on a simulated file or socket", call.Trap()), withoutItRemedy)
	}
	return r, errno, handled
}

// Bounds on the memory for standard output and error: the writes that wait for the driver, and the bytes of each.
const (
	maxPrinted      = 20_000
	maxPrintedBytes = 16 << 10
)

// notePrinted copies a write to standard output or error for the history. The kernel still gets it, because the reason
// of a crash must outlive the process.
func (p *Process) notePrinted(call exact.Syscall) {
	fd, size := call.Int(0), min(call.Int(2), maxPrintedBytes)
	if call.Trap() != syscall.SYS_WRITE || fd != syscall.Stdout && fd != syscall.Stderr || size <= 0 || p.over() {
		return
	}
	text := make([]byte, size)
	copy(text, unsafe.Slice((*byte)(call.Pointer(1)), size))
	w := &printed{Printed: record.Printed{Line: strings.TrimSuffix(string(text), "\n"), At: p.b.now()}, process: p}
	p.said.Store(&record.Printed{Line: w.Line, At: w.At})
	for {
		if w.earlier, w.length = p.b.printed.latest.Load(), 1; w.earlier != nil {
			w.length += w.earlier.length
		}
		if w.length > maxPrinted || p.b.printed.latest.CompareAndSwap(w.earlier, w) {
			return
		}
	}
}
