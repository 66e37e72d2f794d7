//go:build linux && amd64

package child

import (
	"encoding/binary"
	"errors"
	"syscall"
	"unsafe"
)

// scratch is the address, in the programs, of the memory for the arguments and results of an interjected call.
const scratch = clockData + uint64(unsafe.Offsetof(Clock{}.scratch))

// jumpTo returns code that changes only R11, which a system call has just overwritten.
func jumpTo(address uint64) []byte {
	return append(binary.LittleEndian.AppendUint64([]byte{0x49, 0xbb}, address), 0x41, 0xff, 0xe3) // MOV $address, R11; JMP R11
}

// interject has the real kernel make a call for the thread, which is afterwards stopped in its own call again. No signal
// handler may be due, for it would run in between.
func (t *Thread) interject(c Call) (result int64, err error) {
	clock := t.Process.group.Clock
	clock.interjected = c
	undo, err := t.Process.patch(t.pc, jumpTo(interjectCode))
	if err != nil {
		return 0, err
	}
	err = t.Return(int64(t.Number))
	if err == nil && t.runs(interjectCode) { // the filter has trapped it
		err = t.resume(response{flags: flagContinue})
	}
	if errors.Is(err, ErrDied) {
		return 0, err
	}
	return clock.result, errors.Join(err, undo.apply(t.Process))
}

// runs reports whether the thread is stopped in a function of the clock page.
func (t *Thread) runs(function uint64) bool { return function <= t.pc && t.pc < function+codeSize }

// MapCode gives the process zeroed, writable and executable memory at a free address. No signal handler may be due.
func (t *Thread) MapCode(address, size uint64) bool {
	const fixedIfFree = 0x100000
	const access = syscall.PROT_READ | syscall.PROT_WRITE | syscall.PROT_EXEC
	const flags = syscall.MAP_PRIVATE | syscall.MAP_ANONYMOUS | syscall.MAP_NORESERVE | fixedIfFree
	mapped, err := t.interject(Call{Number: syscall.SYS_MMAP, Args: [6]uint64{address, size, access, flags, ^uint64(0)}})
	return err == nil && uint64(mapped) == address
}
