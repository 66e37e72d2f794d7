//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// scratch is the address, in the programs, of the memory for the arguments and results of an interjected call.
const scratch = arch.Scratch

// interject has the real kernel make a call for the thread, which is afterwards stopped in its own call again. No signal
// handler may be due, for it would run in between.
func (t *Thread) interject(c Call) (result int64, err error) {
	clock := t.Process.group.Clock
	l := clock.Interject(t.stop(), c)
	undo, err := t.Process.patch(t.pc, l.Code)
	if err != nil {
		return 0, err
	}
	err = t.proceed(l.Answer)
	if err == nil && t.runs(arch.InterjectCode) { // the filter has trapped it
		err = t.resume(response{flags: flagContinue})
	}
	if errors.Is(err, ErrDied) {
		return 0, err
	}
	return clock.Interjected(), errors.Join(err, t.Process.write(undo))
}

// runs reports whether the thread is stopped in a function of the clock page.
func (t *Thread) runs(function uint64) bool { return function <= t.pc && t.pc < function+arch.CodeSize }

// MapCode gives the process zeroed, writable and executable memory at a free address. No signal handler may be due.
func (t *Thread) MapCode(address, size uint64) bool {
	const fixedIfFree = 0x100000
	const access = syscall.PROT_READ | syscall.PROT_WRITE | syscall.PROT_EXEC
	const flags = syscall.MAP_PRIVATE | syscall.MAP_ANONYMOUS | syscall.MAP_NORESERVE | fixedIfFree
	mapped, err := t.interject(Call{Number: syscall.SYS_MMAP, Args: [6]uint64{address, size, access, flags, ^uint64(0)}})
	return err == nil && uint64(mapped) == address
}

// WriteCode is Write for instructions, also where those are not writable. Write would leave a stale instruction cache.
func (t *Thread) WriteCode(address uint64, code []byte) bool {
	return t.Process.write(edit{address, code}) == nil
}
