package external

import (
	"os"
	"syscall"
	"time"
	"unsafe"
)

// A checker usually answers within microseconds. Telling Go's scheduler of such a wait costs more than the answer, because the
// runtime's monitor then wakes at its highest rate. These functions use raw calls first, and leave all errors to package os.

// promptAnswer bounds how long other goroutines may have to wait.
const promptAnswer = 2 * time.Millisecond

func withDescriptor(pipe *os.File, use func(fd uintptr)) {
	if conn, err := pipe.SyscallConn(); err == nil {
		_ = conn.Control(use)
	}
}

// writePromptly returns what the pipe had no room for. The pipe must not block.
func writePromptly(pipe *os.File, b []byte) (rest []byte) {
	withDescriptor(pipe, func(fd uintptr) {
		n, _, errno := syscall.RawSyscall(syscall.SYS_WRITE, fd, uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)))
		if errno == 0 {
			b = b[n:]
		}
	})
	return b
}

// awaitPromptAnswer returns when the pipe can be read, or after promptAnswer.
func awaitPromptAnswer(pipe *os.File) {
	withDescriptor(pipe, func(fd uintptr) {
		const readable = 1
		poll := struct {
			fd        int32
			events, _ int16
		}{fd: int32(fd), events: readable}
		timeout := syscall.NsecToTimespec(int64(promptAnswer))
		syscall.RawSyscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&poll)), 1, uintptr(unsafe.Pointer(&timeout)), 0, 0, 0)
	})
}
