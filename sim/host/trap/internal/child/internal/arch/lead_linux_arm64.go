package arch

import (
	"encoding/binary"
	"slices"
	"syscall"
)

// A system call frees no register here but R0, and its answer overwrites the first argument. So a thread that is to repeat its
// call gets that argument back on the way, and one that is to report a result repeats its call with the result in that place.

func encode(instructions ...uint32) (b []byte) {
	for _, in := range instructions {
		b = binary.LittleEndian.AppendUint32(b, in)
	}
	return b
}

// branch returns B for a distance in bytes.
func branch(distance int64) []byte { return encode(0x14000000 | uint32(distance>>2)&(1<<26-1)) }

// setR0 loads no constant from the code, which a program may have mapped for execution only.
func setR0(value uint64) []byte {
	const movz, movk = 0xd2800000, 0xf2800000
	part := func(i uint32) uint32 { return i<<21 | uint32(uint16(value>>(16*i)))<<5 }
	return encode(movz|part(0), movk|part(1), movk|part(2), movk|part(3))
}

// backToCall appends a branch to the system call instruction before the code.
func backToCall(code []byte) []byte { return append(code, branch(-int64(len(code))-callSize)...) }

// Divert leads a thread to a function of the clock page, which BTI does not guard. It changes only R0.
func Divert(function uint64) Lead {
	const branchToR0 = 0xd61f0000
	return Lead{Code: append(setR0(function), encode(branchToR0)...)}
}

// MapClock has a thread map the clock page, and stop in its own call again.
func MapClock(at Stop) Lead {
	const size = 96
	return Lead{code.mapClock[callSize:][:size], int64(at.Args[0])}
}

// Redirect returns the jump that replaces the beginning of a function, or nil if its target is out of reach.
//
// A kernel may guard its vDSO with BTI. A function then begins with a hint, BTI or PACIASP, without which a call of it faults.
func Redirect(from, to uint64, old [4]byte) (jump []byte) {
	const hintMask, hint, landingPad, reach = 0xfffff01f, 0xd503201f, 0xd503245f, 1 << 27
	if binary.LittleEndian.Uint32(old[:])&hintMask == hint {
		jump = encode(landingPad)
	}
	distance := int64(to-from) - int64(len(jump))
	if distance < -reach || distance >= reach {
		return nil
	}
	return append(jump, branch(distance)...)
}

// Report returns the code for Stop.PC with which whoever returns from the call stops again at once. It is empty if the code
// there does so already. So the code that all processes share is never left patched by a successful execve.
func Report(at Stop) []byte {
	if at.in(substituteCode) {
		return nil
	}
	return backToCall(nil)
}

// Reported returns the result of a call that had the code of Report, and whether the thread has now stopped to report it.
func (c *Clock) Reported(was, now Stop) (result int32, ok bool) {
	if result, ok := c.SubstituteEnded(now); ok {
		return int32(result), true
	}
	isNewProgram := was.Number == syscall.SYS_EXECVE && int64(now.Args[0]) >= 0 // it may have the same call at the same address
	return int32(now.Args[0]), now.PC == was.PC && now.Number == was.Number && !isNewProgram
}

// Interject has a thread make a call at InterjectCode, and stop in its own call again.
func (c *Clock) Interject(at Stop, call Call) Lead {
	there := Divert(InterjectCode).Code
	c.interjected, c.resume = call, at.PC+uint64(len(there))
	return Lead{Code: backToCall(slices.Concat(there, setR0(at.Args[0])))}
}

// Substitute leads a thread to a harmless call. Given the answer there, it makes another call in place of its own.
func (c *Clock) Substitute(at Stop, call Call) (l Lead, answer int64) {
	c.substitute, c.resume = call, at.PC
	return Divert(substituteCode), int64(call.Args[0])
}

// SubstituteEnded reports, once, whether a thread has stopped only to get the result of a substitute.
func (c *Clock) SubstituteEnded(at Stop) (result int64, ok bool) {
	if c.landing != at.PC {
		return 0, false
	}
	c.landing = 0
	return c.result, true
}

// Fork is empty: the flags are the first argument, which the result replaces, so nothing is left to restore.
type Fork struct{}

// CloneSibling leads a thread from a call of clone to one with these flags.
func (*Clock) CloneSibling(_ Stop, flags uint64) Lead { return Lead{backToCall(nil), int64(flags)} }

// Context is the registers that a system call preserves.
//
//lint:ignore U1000 the assembly code uses the fields
type Context struct {
	general       [30]uint64 // from R1 on
	stackAndFlags [2]uint64
	floating      [2]uint64 // FPCR and FPSR
	threadPointer uint64
	resume        uint64
}

// ContextAt returns the part of a context that the code at SaveCode does not fill in.
func ContextAt(at Stop) Context { return Context{resume: at.PC} }

// Reentry returns the code for Stop.PC that a thread needs to get from the agent back into that call.
func Reentry(at Stop) []byte { return backToCall(setR0(at.Args[0])) }

// Bases is empty: the thread pointer is in the Context.
var Bases []Base
