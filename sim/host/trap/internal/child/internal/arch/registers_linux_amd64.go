package arch

import "unsafe"

// noCall in Orig_rax says that a thread is in no call that the kernel could restart.
const noCall = ^uint64(0)

// Position returns the addresses of the instruction and of the stack.
func (r *Registers) Position() (pc, sp uint64) { return r.Rip, r.Rsp }

// Frame returns the frame pointer, the lowest one that is plausible, and the link register, which amd64 lacks.
func (r *Registers) Frame() (fp, lowest, link uint64) { return r.Rbp, r.Rsp, 0 }

// MoveTo makes the thread go on at an instruction, with a stack.
func (r *Registers) MoveTo(pc, sp uint64) { r.Rip, r.Rsp, r.Orig_rax = pc, sp, noCall }

// SetCall prepares for CallInstruction.
func (r *Registers) SetCall(c Call) {
	r.Rax, r.Orig_rax = uint64(c.Number), noCall
	r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9 = c.Args[0], c.Args[1], c.Args[2], c.Args[3], c.Args[4], c.Args[5]
}

// Result returns that of a call that has just returned.
func (r *Registers) Result() int64 { return int64(r.Rax) }

func (r *Registers) inCall() bool { return int64(r.Orig_rax) >= 0 }

func (r *Registers) clearStopFlags() {
	const trapFlag, resumeFlag = 1 << 8, 1 << 16
	r.Eflags &^= trapFlag | resumeFlag
}

// hasXSAVE is false on some processors of x86-64-v2, and where a hypervisor hides it. FXSAVE then covers all vector registers,
// because AVX needs XSAVE.
var hasXSAVE = processorFeatures()&enabledXSAVE != 0

const enabledXSAVE = 1 << 27 // OSXSAVE

// processorFeatures returns ECX of the first leaf of CPUID.
func processorFeatures() uint32

// Vectors returns what XSAVE or FXSAVE stores.
func (t Tracee) Vectors() []byte {
	const legacyState, extendedState = 2, 0x202
	set := uintptr(legacyState)
	if hasXSAVE {
		set = extendedState
	}
	b := make([]byte, 4*PageSize)
	t.transfer(getRegisterSet, set, b)
	return b
}

// PrepareProgram is for a program that is stopped before its first instruction. Here it has nothing to do.
func (Tracee) PrepareProgram() error { return nil }

// ParksByTracer says whether a tracer must give a parked thread its registers back. Here the code at ParkCode does.
const ParksByTracer = false

// Park makes a thread with these registers call sched_yield at ParkCode, and reports whether it could.
func (t Tracee) Park(c *Clock, now Registers) bool {
	c.resume, now.Rip = now.Rip, ParkCode
	return t.SetRegisters(now)
}

// Unpark takes a parked thread that is about to take a signal back into its loop, as the rest of the code of park would. The
// handler then sees the program's own instruction, which Go's runtime needs to preempt a goroutine. PC is that of its stop.
func (t Tracee) Unpark(pc uint64) {
	const redZone = 128
	now, _ := t.Registers()
	saved, ok := load[struct{ r11, cx, ax, resume uint64 }](t, now.Rsp)
	if !ok || now.Rip != pc { // an earlier signal has moved it
		return
	}
	now.R11, now.Rcx, now.Rax = saved.r11, saved.cx, saved.ax
	now.MoveTo(saved.resume, now.Rsp+uint64(unsafe.Sizeof(saved))+redZone)
	t.SetRegisters(now)
}
