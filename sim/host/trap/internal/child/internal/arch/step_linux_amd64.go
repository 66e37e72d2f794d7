package arch

import (
	"bytes"
	"slices"
	"syscall"
	"unsafe"
)

type stepperData struct {
	harmless map[uint64]bool // the addresses of instructions that may be stepped
}

func newStepperData() stepperData { return stepperData{harmless: map[uint64]bool{}} }

// Advance runs one instruction. It refuses one that enters the kernel, or that would show the program the trap flag.
func (s *Stepper) Advance() bool {
	if !s.Stuck && !s.own.harmless[s.Now.Rip] {
		next, _ := load[[2]byte](s, s.Now.Rip)
		const pushFlags, popFlags, breakpoint, interrupt = 0x9c, 0x9d, 0xcc, 0xcd
		s.Stuck = next == [2]byte(CallInstruction) || slices.Contains([]byte{pushFlags, popFlags, breakpoint, interrupt}, next[0])
		s.own.harmless[s.Now.Rip] = true
	}
	if !s.Stuck {
		s.step()
	}
	return !s.Stuck
}

// State returns the registers without what follows a counter: here, the flags of its low bits.
func (s *Stepper) State() Registers {
	const parity, adjust = 1 << 2, 1 << 4
	r := s.Now
	r.Eflags &^= parity | adjust
	return r
}

// Alike reports whether two states may be the same but for counters. Here those never pass through a register.
func Alike(a, b Registers) bool { return a == b }

// Credit is called when an amount has been added to a counter in memory. Here no register has a copy.
func (*Stepper) Credit(_, _ uint64) {}

// OnlyAddsTo makes laps of so many steps. It reports whether every instruction that accesses a counter adds a constant to it.
func (s *Stepper) OnlyAddsTo(counters []uint64, steps int) bool {
	defer s.watch(nil)
	for some := range slices.Chunk(counters, watchedWords) {
		if !s.watch(some) {
			return false
		}
		var seen uint64 // a machine whose debug registers do not work sees none
		for range steps {
			instruction := s.Now.Rip
			if !s.Advance() {
				return false
			}
			if accessed := s.accessed(); accessed != 0 {
				if seen |= accessed; !s.addsConstant(instruction) {
					return false
				}
			}
		}
		if seen != 1<<len(some)-1 {
			return false
		}
	}
	return true
}

// addsConstant recognizes ADDQ of a constant and INCQ, with or without LOCK, also of a thread's own variable.
func (t Tracee) addsConstant(instruction uint64) bool {
	const lockAndFS, wide, addByte, addWord, increment = "\xf0\x64", 0x48, 0x83, 0x81, 0xff
	code, _ := load[[8]byte](t, instruction)
	b := code[:]
	for range len(lockAndFS) {
		if bytes.IndexByte([]byte(lockAndFS), b[0]) >= 0 {
			b = b[1:]
		}
	}
	prefix, opcode, operation := b[0], b[1], b[2]>>3&7
	return prefix&^7 == wide && (opcode == addByte || opcode == addWord || opcode == increment) && operation == 0
}

const (
	debugRegisters            = 848 // their offset in struct user
	debugStatus, debugControl = 6, 7
	watchedWords              = 4
)

// watch has the processor note accesses to up to four aligned words, and no longer to others.
func (t Tracee) watch(words []uint64) bool {
	const enabled, anyAccessOfEightBytes = 1, 0b1011
	var control uint64
	ok := t.setDebugRegister(debugControl, 0)
	for i, address := range words {
		ok = ok && t.setDebugRegister(uintptr(i), address)
		control |= enabled<<(2*i) | anyAccessOfEightBytes<<(16+4*i)
	}
	return ok && t.setDebugRegister(debugControl, control)
}

// accessed has a bit for each watched word that the last step has accessed.
func (t Tracee) accessed() uint64 {
	var status uint64
	syscall.RawSyscall6(syscall.SYS_PTRACE, syscall.PTRACE_PEEKUSR, uintptr(t.ID), debugRegisters+8*debugStatus, uintptr(unsafe.Pointer(&status)), 0, 0)
	return status & (1<<watchedWords - 1)
}

func (t Tracee) setDebugRegister(n uintptr, value uint64) bool {
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PTRACE, syscall.PTRACE_POKEUSR, uintptr(t.ID), debugRegisters+8*n, uintptr(value), 0, 0)
	return errno == 0
}
