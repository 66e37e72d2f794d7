//go:build !arm64

package golang

import (
	"debug/elf"
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

const relativeRelocation = uint64(elf.R_X86_64_RELATIVE)

// references returns the addresses that a function seems to load, store or take. It decodes no other instruction, so some
// may be wrong.
func references(f function, m *remote.Memory) (all []uint64) {
	const size, load, store, address = 7, 0x8b, 0x89, 0x8d
	code := m.Bytes(f.entry, f.end-f.entry)
	for i := 0; i+size <= len(code); i++ {
		isWide, isRelative := code[i]&0xf8 == 0x48, code[i+2]&0xc7 == 0x05
		if isWide && isRelative && slices.Contains([]byte{load, store, address}, code[i+1]) {
			distance := int32(binary.LittleEndian.Uint32(code[i+3:]))
			all = append(all, f.entry+uint64(i+size)+uint64(distance))
		}
	}
	return all
}

// caller returns the frame that has made a call. The return address lies above the callee's frame.
func (c call) caller(m *remote.Memory, f frame) frame {
	return frame{sp: f.sp + c.frameSize + 8, pc: m.U64(f.sp + c.frameSize)}
}
