//go:build linux && (amd64 || arm64)

package arch

import (
	"syscall"
	"unsafe"
)

// Registers are a thread's general registers. They can be compared.
type Registers syscall.PtraceRegs

// Tracee is a thread that ptrace has stopped. It must be used on the thread that has attached.
type Tracee struct {
	ID int
	Memory
	// Step runs one instruction, and reports whether that has raised no signal of its own.
	Step func() bool
}

// Memory is that of a thread. Its methods report whether all bytes were accessible.
type Memory interface {
	Read(address uint64, b []byte) bool
	Write(address uint64, b []byte) bool
}

func load[T comparable](m Memory, address uint64) (v T, ok bool) {
	ok = m.Read(address, bytesOf(&v))
	return v, ok
}

const getRegisterSet, setRegisterSet, generalSet = 0x4204, 0x4205, 1

// transfer gets or sets one of the kernel's sets of registers.
func (t Tracee) transfer(request, set uintptr, b []byte) syscall.Errno {
	area := syscall.Iovec{Base: &b[0], Len: uint64(len(b))}
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PTRACE, request, uintptr(t.ID), set, uintptr(unsafe.Pointer(&area)), 0, 0)
	return errno
}

// Registers leaves out the flags that depend on how the thread was stopped. It fails if the thread is not stopped.
func (t Tracee) Registers() (all Registers, ok bool) {
	ok = t.transfer(getRegisterSet, generalSet, bytesOf(&all)) == 0
	all.clearStopFlags()
	return all, ok
}

// SetRegisters reports whether it has.
func (t Tracee) SetRegisters(all Registers) bool {
	return t.transfer(setRegisterSet, generalSet, bytesOf(&all)) == 0
}

// MostPerLap bounds what a spinning loop may add to a counter in one lap.
const MostPerLap = 1 << 8

// Stepper runs a tracee one instruction at a time.
type Stepper struct {
	Tracee
	Now   Registers
	Stuck bool // it must not be stepped any further

	own stepperData
}

// NewStepper begins where the thread is. The stepper is stuck if that is in a system call.
func NewStepper(t Tracee) *Stepper {
	now, ok := t.Registers()
	return &Stepper{Tracee: t, Now: now, Stuck: !ok || now.inCall(), own: newStepperData()}
}

func (s *Stepper) step() {
	s.Stuck = !s.Step()
	s.Now, _ = s.Registers()
}
