package arch

import (
	"encoding/binary"
	"syscall"
)

// Divert leads a thread to a function of the clock page. It changes only R11, which a system call has just overwritten.
func Divert(function uint64) Lead {
	return Lead{Code: append(binary.LittleEndian.AppendUint64([]byte{0x49, 0xbb}, function), 0x41, 0xff, 0xe3)} // MOV $function, R11; JMP R11
}

// MapClock has a thread map the clock page, and stop in its own call again.
func MapClock(at Stop) Lead {
	const size = 128
	return Lead{code.mapClock[:size], int64(at.Number)}
}

// Redirect returns the jump that replaces the beginning of a function, or nil if its target is out of reach.
func Redirect(from, to uint64, _ [4]byte) []byte {
	const jump, jumpSize = 0xe9, 5
	distance := int64(to - from - jumpSize)
	if distance != int64(int32(distance)) {
		return nil
	}
	return binary.LittleEndian.AppendUint32([]byte{jump}, uint32(distance))
}

// reportBit marks a system call number as the result of a call. No real call has it, so the filter traps these.
const reportBit = 1 << 29

// Report returns the code for Stop.PC with which whoever returns from the call stops again at once. It is empty if the code
// there does so already.
func Report(at Stop) []byte {
	const size = 16
	if at.in(forkCode) {
		return nil
	}
	return code.report[:size]
}

// Reported returns the result of a call that had the code of Report, and whether the thread has now stopped to report it.
func (*Clock) Reported(_, now Stop) (result int32, ok bool) {
	if now.Number < 0 {
		return now.Number, true
	}
	return now.Number &^ reportBit, now.Number&reportBit != 0
}

// Interject has a thread make a call at InterjectCode, and stop in its own call again.
func (c *Clock) Interject(at Stop, call Call) Lead {
	c.interjected = call
	return Lead{Divert(InterjectCode).Code, int64(at.Number)}
}

// Substitute leads a thread to a harmless call. Given the answer there, it makes another call in place of its own.
func (c *Clock) Substitute(_ Stop, call Call) (l Lead, answer int64) {
	c.substitute = call
	return Divert(substituteCode), int64(call.Number)
}

// SubstituteEnded reports whether a thread has stopped only to get the result of a substitute. Here none needs to.
func (*Clock) SubstituteEnded(Stop) (result int64, ok bool) { return 0, false }

// Fork is the arguments of the code for a new process: those of clone, and what to restore after it.
type Fork struct{ flags, stack, di, si, instruction uint64 }

// CloneSibling leads a thread from a call of clone, fork or vfork to one of clone with these flags.
func (c *Clock) CloneSibling(at Stop, flags uint64) Lead {
	c.fork = Fork{flags: flags, di: at.Args[0], si: at.Args[1], instruction: at.PC - callSize}
	if at.Number == syscall.SYS_CLONE {
		c.fork.stack = at.Args[1]
	}
	return Divert(forkCode)
}

// Context is the registers that a system call preserves.
//
//lint:ignore U1000 the assembly code uses the fields
type Context struct {
	general     [13]uint64
	flags       uint64
	number      uint64 // of the call
	instruction uint64 // the address of the call
	xsave       bool   // the vector registers are in the format of XSAVE, and not of FXSAVE
}

// ContextAt returns the part of a context that the code at SaveCode does not fill in.
func ContextAt(at Stop) Context {
	return Context{number: uint64(int64(at.Number)), instruction: at.PC - callSize, xsave: hasXSAVE}
}

// Reentry returns the code for Stop.PC that a thread needs to get from the agent back into that call. Here it needs none.
func Reentry(Stop) []byte { return nil }

// Bases are FS and GS. The first is the one that clone sets.
var Bases = []Base{{Get: archPrctl(0x1003)}, {Get: archPrctl(0x1004), Set: archPrctl(0x1001)}}

func archPrctl(operation uint64) Call {
	return Call{syscall.SYS_ARCH_PRCTL, [6]uint64{operation}}
}
