//go:build arm64

package golang

import (
	"debug/elf"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

const relativeRelocation = uint64(elf.R_AARCH64_RELATIVE)

// references returns the addresses that a function loads, stores or takes. Each is a page from adrp, and an offset in the next
// instruction.
func references(f function, m *remote.Memory) (all []uint64) {
	const adrp, add, loadOrStore = 0x90000000, 0x91000000, 0xf9000000
	for pc := f.entry; pc+8 <= f.end; pc += 4 {
		first, next := m.U32(pc), m.U32(pc+4)
		if first&0x9f000000 != adrp || next>>5&31 != first&31 {
			continue
		}
		pages := int64((first>>5&0x7ffff<<2|first>>29&3)<<43) >> 43
		page, offset := pc&^0xfff+uint64(pages<<12), next>>10&0xfff
		switch {
		case next&0xffc00000 == add:
			all = append(all, page+offset)
			if pc+12 <= f.end && usesPair(m.U32(pc+8), next&31) {
				all = append(all, page+offset+8)
			}
		case next&0xff800000 == loadOrStore:
			all = append(all, page+8*offset)
		}
	}
	return all
}

// usesPair reports whether an instruction loads or stores the two words at the address in a register.
func usesPair(instruction, register uint64) bool {
	const ldpOrStp = 0xa9000000
	return instruction&0xffbf83e0 == ldpOrStp|register<<5
}

// caller returns the frame that has made a call. The return address lies at the bottom of the callee's frame, or is still in
// the link register if that has none.
func (c call) caller(m *remote.Memory, f frame) frame {
	if c.frameSize == 0 {
		return frame{sp: f.sp, pc: f.link}
	}
	caller := frame{sp: f.sp + c.frameSize, pc: m.U64(f.sp)}
	if name := c.sites[0].Function; name == "runtime.asyncPreempt" || name == "runtime.sigpanic" {
		const pushed = 16 // by the signal handler that has made up this call
		caller.link, caller.sp = m.U64(caller.sp), caller.sp+pushed
	}
	return caller
}
