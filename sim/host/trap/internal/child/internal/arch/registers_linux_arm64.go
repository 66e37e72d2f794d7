package arch

import (
	"encoding/binary"
	"errors"
	"fmt"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

const numberRegister, framePointer, linkRegister = 8, 29, 30

// Sets of registers, as ptrace numbers them.
const vectorSet, scalableSet, enabledKeysSet, streamingSet = 2, 0x405, 0x40a, 0x40b

// Position returns the addresses of the instruction and of the stack.
func (r *Registers) Position() (pc, sp uint64) { return r.Pc, r.Sp }

// Frame returns the frame pointer, the lowest one that is plausible, and the link register. Go's frames begin below the stack pointer.
func (r *Registers) Frame() (fp, lowest, link uint64) {
	return r.Regs[framePointer], r.Sp - 8, r.Regs[linkRegister]
}

// MoveTo makes the thread go on at an instruction, with a stack.
func (r *Registers) MoveTo(pc, sp uint64) { r.Pc, r.Sp = pc, sp }

// SetCall prepares for CallInstruction.
func (r *Registers) SetCall(c Call) {
	copy(r.Regs[:], c.Args[:])
	r.Regs[numberRegister] = uint64(c.Number)
}

// Result returns that of a call that has just returned.
func (r *Registers) Result() int64 { return int64(r.Regs[0]) }

// inCall is never true. Before the kernel stops a thread, it ends the call or puts the thread back before its SVC.
func (*Registers) inCall() bool { return false }

func (r *Registers) clearStopFlags() {
	const singleStep = 1 << 21
	r.Pstate &^= singleStep
}

// Vectors returns the vector registers, with FPSR and FPCR.
func (t Tracee) Vectors() []byte {
	b := make([]byte, 33*16)
	t.transfer(getRegisterSet, vectorSet, b)
	return b
}

// PrepareProgram is for a program that is stopped before its first instruction. It turns off pointer authentication, whose keys
// are random, and hides the features that abi.ShownFeatures leaves out. Threads and forks inherit both, but execve undoes them.
func (t Tracee) PrepareProgram() error {
	var noKeys uint64
	// EINVAL says that the processor or the kernel has no pointer authentication.
	if errno := t.transfer(setRegisterSet, enabledKeysSet, bytesOf(&noKeys)); errno != 0 && errno != syscall.EINVAL {
		return fmt.Errorf("turning off pointer authentication: %w", errno)
	}
	if regs, ok := t.Registers(); !ok || !hideFeatures(t, regs.Sp) {
		return errors.New("the first stack of a program cannot be changed")
	}
	return nil
}

// hideFeatures changes the auxiliary vector, which follows the count of arguments, their list and that of the environment.
func hideFeatures(m Memory, stack uint64) bool {
	count, ok := load[uint64](m, stack)
	at := stack + 8*(count+2)
	for variable := uint64(1); ok && variable != 0; at += 8 {
		variable, ok = load[uint64](m, at)
	}
	for ; ok; at += 16 {
		var entry struct{ kind, value uint64 }
		if ok = m.Read(at, bytesOf(&entry)); entry.kind == 0 {
			break
		}
		if shown := abi.ShownFeatures(entry.kind, entry.value); shown != entry.value {
			ok = m.Write(at+8, bytesOf(&shown))
		}
	}
	return ok
}

// ParksByTracer says whether a tracer must give a parked thread its registers back. No instruction can jump to an address of the
// program without a register.
const ParksByTracer = true

// Park makes a thread with these registers call sched_yield at ParkCode, and reports whether it could. It cannot if the thread
// uses SVE or SME although they are hidden, because a system call discards their registers.
func (t Tracee) Park(_ *Clock, now Registers) bool {
	if t.hasLive(scalableSet) || t.hasLive(streamingSet) {
		return false
	}
	now.Pc, now.Regs[numberRegister] = ParkCode, syscall.SYS_SCHED_YIELD
	return t.SetRegisters(now)
}

func (t Tracee) hasLive(set uintptr) bool {
	const flagsAt, scalableFormat = 12, 1
	var header [16]byte // struct user_sve_header
	return t.transfer(getRegisterSet, set, header[:]) == 0 && binary.LittleEndian.Uint16(header[flagsAt:])&scalableFormat != 0
}

// Unpark has nothing to do: the thread is back in its loop before it takes a signal.
func (Tracee) Unpark(uint64) {}
