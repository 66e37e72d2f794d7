package rewrite

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/symbols"
)

// The site of a system call is the instructions just before it. The system call instruction itself stays where it is, so a thread
// that traps has the same address and stack as without the rewriting.

const syscallCode = "\x0f\x05"

// returnFromSignal is the end of the C library's call of rt_sigreturn. Its bytes must stay, because unwinders know a signal's frame
// by them. They cannot be decoded either, since their frame description begins a byte early.
const returnFromSignal = "\x0f\x00\x00\x00" + syscallCode

// foreseen are the calls for which a forecast may have an answer. A site whose number is another constant is left alone.
// The numbers are Linux's, which package syscall has only there.
var foreseen = []uint32{
	0, 1, 45, 44, 202, 186, // read, write, recvfrom, sendto, futex, gettid
	7, 23, 270, 3, // poll, select, pselect6, close
	291, 233, 232, 281, // epoll_create1, epoll_ctl, epoll_wait, epoll_pwait
}

// addLibraryCalls adds the sites of all functions. The cold part of a function is another one that jumps back into it, so the
// targets of all are collected first.
func (p *Plan) addLibraryCalls(f *symbols.File, content, text []byte) {
	frames := f.Section(".eh_frame")
	if frames == nil {
		return
	}
	type function struct {
		code  []byte
		start uint64
	}
	var callers []function
	entries := map[uint64]bool{}
	for from, to := range functions(part(content, frames.Offset, frames.Size), frames.Addr) {
		if from < p.Start || to > p.End {
			continue
		}
		if code := text[from-p.Start : to-p.Start]; noteExits(code, from, entries) {
			callers = append(callers, function{code, from})
		}
	}
	for _, c := range callers {
		p.addCalls(c.code, c.start, entries)
	}
}

// noteExits adds the addresses outside a function to which it branches, and reports whether it makes a system call.
func noteExits(code []byte, start uint64, exits map[uint64]bool) (calls bool) {
	for at := 0; at < len(code); {
		in, ok := decode(code[at:])
		if !ok {
			return false
		}
		if in.branches && in.code[in.opcode] != opCall {
			if target := in.target(start + uint64(at)); target-start >= uint64(len(code)) {
				exits[target] = true
			}
		}
		calls, at = calls || string(in.code) == syscallCode, at+len(in.code)
	}
	return calls
}

// addCalls adds the sites of a function. Entries are addresses to which other functions jump. A function with one of the
// replaced instructions is left alone, because two sites might overlap.
func (p *Plan) addCalls(code []byte, start uint64, entries map[uint64]bool) {
	if p.hasNamed(code) || bytes.Contains(code, []byte(returnFromSignal)) {
		return
	}
	all, targets := p.decodeFunction(code, start)
	hasTable := slices.ContainsFunc(all, instruction.jumpsIndirectly) // which may lead to any instruction
	isEntered := func(address uint64) bool { return hasTable || targets[address] || entries[address] }
	address := start
	for i, in := range all {
		if string(in.code) == syscallCode && mayBeForeseen(all[:i]) {
			if displaced := displaceLast(all[:i], address, isEntered); displaced != nil {
				p.sites = append(p.sites, site{address: address - sizeOf(displaced), displaced: displaced, calls: true})
				p.HasCalls = true
			}
		}
		address += uint64(len(in.code))
	}
}

// mayBeForeseen looks for the number of a call in the few instructions before it.
func mayBeForeseen(before []instruction) bool {
	const movEAX, lookBack = 0xb8, 2
	for _, in := range slices.Backward(before[max(0, len(before)-lookBack):]) {
		if in.code[0] == movEAX {
			return slices.Contains(foreseen, binary.LittleEndian.Uint32(in.code[1:]))
		}
	}
	return true
}

// displaceLast returns a copy of the last instructions that a jump covers, or nil if they cannot be moved. End is the address after them.
func displaceLast(all []instruction, end uint64, isEntered func(uint64) bool) (moved []instruction) {
	for _, in := range slices.Backward(all) {
		if !in.movable() || in.ends() || string(in.code) == syscallCode {
			break
		}
		in.code = slices.Clone(in.code)
		moved = slices.Insert(moved, 0, in)
		if sizeOf(moved) >= jumpSize {
			return moved
		}
		if isEntered(end - sizeOf(moved)) {
			break
		}
	}
	return nil
}

// enterForecast jumps to the interpreter of forecasts, with the address of the system call instruction in R11.
func (a *assembler) enterForecast(interpreter, call uint64) {
	a.refer(call, 0x4c, 0x8d, 0x1d) // LEAQ call(IP), R11
	a.refer(a.here()+6, opIndirect, 0x25)
	a.code = binary.LittleEndian.AppendUint64(a.code, interpreter)
}
