//go:build !arm64

package hotspot

import (
	"bytes"
	"encoding/binary"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// The slots of a frame that depend on the architecture, in bytes below its frame pointer.
const (
	localsSlot, localsSlotOf8 = 7 * 8, 6 * 8 // the bytecode pointer follows
	callWrapperSlot           = 6 * 8        // of the frame in which the JVM calls Java
)

// stub is the code of a probe. The address of the interpreter's own entry follows it.
var stub = []byte{
	0x50, 0x51, 0x56, 0x57, 0x41, 0x53, // push rax, rcx, rsi, rdi and r11, which the call changes
	0x41, 0x55, 0x55, 0x53, // push r13, rbp and rbx: the caller's stack and frame pointers, and the method
	0x48, 0x89, 0xe7, // mov rdi, rsp
	0xbe, ProbeOperation & 0xff, ProbeOperation >> 8, 0, 0, // mov esi, ProbeOperation
	0xb8, 202, 0, 0, 0, 0x0f, 0x05, // futex
	0x5b, 0x5d, 0x41, 0x5d, 0x41, 0x5b, 0x5f, 0x5e, 0x59, 0x58, // pop them all
	0xff, 0x25, 0, 0, 0, 0, // jump to the address that follows
}

const pushedRegisters = 8

// probedCall reads what the stub has pushed.
func (v *VM) probedCall(pushed uint64) probedCall {
	top := pushed + 8*pushedRegisters
	return probedCall{method: v.U64(pushed), lastArgument: top + 8, caller: registers{sp: v.U64(pushed + 16), fp: v.U64(pushed + 8), pc: v.U64(top)}}
}

// dispatchTable returns an address in one of the tables. No symbol names them, but a codelet ends with a jump through one.
func (v *VM) dispatchTable(codelets []codelet) uint64 {
	load, jump := []byte{0x49, 0xba}, []byte{0x41, 0xff, 0x24, 0xda} // mov r10, table; jmp [r10+8*rbx]
	for _, c := range codelets {
		code := v.Bytes(c.start, c.size)
		if at := bytes.Index(code, jump) - 8; at > 0 && bytes.HasSuffix(code[:at], load) {
			return binary.LittleEndian.Uint64(code[at:])
		}
	}
	remote.Fail("its interpreter has no known table of bytecodes")
	return 0
}

func (c *hookCode) add(code ...byte) { c.bytes = append(c.bytes, code...) }
func (c *hookCode) add32(n uint64)   { c.bytes = binary.LittleEndian.AppendUint32(c.bytes, uint32(n)) }

// addRelative adds an instruction that ends with the distance to a place in the code.
func (c *hookCode) addRelative(to int, instruction ...byte) {
	c.add(instruction...)
	c.add32(uint64(to - len(c.bytes) - 4))
}

// addShared adds the part that all entries share. ToLoader leads from a method to its class loader. It goes on at the address in r10.
// Between two bytecodes r13 points at the next, rbp at the frame, and r10, r11 and the flags are free.
func (c *hookCode) addShared(toLoader []uint64) {
	c.add(0x4c, 0x8b, 0x5d, 256-methodSlot) // mov r11, [rbp-methodSlot]
	for _, offset := range toLoader {
		c.add(0x4d, 0x8b, 0x9b) // mov r11, [r11+offset]
		c.add32(offset)
	}
	c.addRelative(bootLoaderAt, 0x4c, 0x3b, 0x1d) // cmp r11, [bootLoaderAt]
	c.add(0x75, 3, 0x41, 0xff, 0xe2)              // if equal, jmp r10

	c.add(0x45, 0x89, 0xeb)                     // mov r11d, r13d
	c.add(0x41, 0xd1, 0xe3)                     // shl r11d, 1
	c.add(0x49, 0x0f, 0xba, 0xe5, 46)           // bt r13, 46
	c.add(0x41, 0xd1, 0xdb)                     // rcr r11d, 1
	c.addRelative(silencedAt, 0x4c, 0x03, 0x1d) // add r11, [silencedAt]
	c.add(0x41, 0x80, 0x3b, 0)                  // cmp byte [r11], 0
	c.add(0x74, 3, 0x41, 0xff, 0xe2)            // unless equal, jmp r10

	c.add(0x50, 0x51, 0x52, 0x56, 0x57, 0x41, 0x50, 0x41, 0x53) // push rax, rcx, rdx, rsi, rdi, r8 and r11
	c.add(0x4c, 0x89, 0xef, 0x48, 0x89, 0xea)                   // mov rdi, r13; mov rdx, rbp
	c.add(0x4c, 0x8b, 0x45, 256-methodSlot)                     // mov r8, [rbp-methodSlot]
	c.add(0xbe, HookOperation&0xff, HookOperation>>8, 0, 0)     // mov esi, HookOperation
	c.add(0xb8, 202, 0, 0, 0, 0x0f, 0x05)                       // futex
	c.add(0x41, 0x5b, 0x41, 0x88, 0x03)                         // pop r11; mov [r11], al
	c.add(0x41, 0x58, 0x5f, 0x5e, 0x5a, 0x59, 0x58)             // pop the others
	c.add(0x41, 0xff, 0xe2)                                     // jmp r10
}

// addEntry adds code that passes through the shared part to an entry of the interpreter.
func (c *hookCode) addEntry(entry uint64) {
	c.add(0x49, 0xba) // mov r10, entry
	c.add64(entry)
	c.addRelative(sharedAt, 0xe9) // jmp
}
