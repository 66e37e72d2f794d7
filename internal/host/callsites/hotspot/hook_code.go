package hotspot

import (
	"encoding/binary"
	"slices"
)

// hookCode is the machine code at HookAddress. Between two bytecodes r13 points at the next, rbp at the frame, and r10, r11 and
// the flags are free.
type hookCode struct {
	bytes   []byte
	entries map[uint64]uint64 // ours, by the interpreter's
}

// It begins with two constants, and the part that all entries share.
const bootLoaderAt, silencedAt, sharedAt = 0, 8, 16

func (c *hookCode) add(code ...byte) { c.bytes = append(c.bytes, code...) }
func (c *hookCode) add32(n uint64)   { c.bytes = binary.LittleEndian.AppendUint32(c.bytes, uint32(n)) }
func (c *hookCode) add64(n uint64)   { c.bytes = binary.LittleEndian.AppendUint64(c.bytes, n) }

// addRelative adds an instruction that ends with the distance to a place in the code.
func (c *hookCode) addRelative(to int, instruction ...byte) {
	c.add(instruction...)
	c.add32(uint64(to - len(c.bytes) - 4))
}

// hookCode returns the shared part, which goes on at the address in r10.
func (v *VM) hookCode() *hookCode {
	c, loader := &hookCode{entries: map[uint64]uint64{}}, v.at("Klass._class_loader_data", "InstanceKlass._class_loader_data")
	c.add64(v.U64(v.objectClass() + loader))
	c.add64(silenced)

	c.add(0x4c, 0x8b, 0x5d, 256-methodSlot) // mov r11, [rbp-methodSlot]
	for _, offset := range []uint64{v.at("Method._constMethod"), v.at("ConstMethod._constants"), v.at("ConstantPool._pool_holder"), loader} {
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
	return c
}

// redirect replaces the addresses in a part of a table that lie in the codelets, and reports whether there were any.
func (c *hookCode) redirect(table []byte, codelets []codelet) (changed bool) {
	for slot := range slices.Chunk(table, 8) {
		entry := binary.LittleEndian.Uint64(slot)
		if !slices.ContainsFunc(codelets, func(in codelet) bool { return entry-in.start < in.size }) {
			continue
		}
		if c.entries[entry] == 0 {
			c.entries[entry] = HookAddress + uint64(len(c.bytes))
			c.add(0x49, 0xba) // mov r10, entry
			c.add64(entry)
			c.addRelative(sharedAt, 0xe9) // jmp
		}
		binary.LittleEndian.PutUint64(slot, c.entries[entry])
		changed = true
	}
	return changed
}
