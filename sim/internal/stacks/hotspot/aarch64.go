//go:build arm64

package hotspot

import (
	"encoding/binary"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// The interpreter keeps the method in x12, the top of the expression stack in x20, its table in x21, the next bytecode in x22 and the
// frame in x29.

// The slots of a frame that depend on the architecture, in bytes below its frame pointer.
const (
	localsSlot, localsSlotOf8 = 8 * 8, 6 * 8 // the bytecode pointer follows
	callWrapperSlot           = 8 * 8        // of the frame in which the JVM calls Java
)

const (
	callFutex = 0xd2800c48 // mov x8, #98
	svc       = 0xd4000001
)

// setX1 returns mov x1, #n.
func setX1(n uint32) uint32 { return 0xd2800001 | n<<5 }

func assemble(to []byte, instructions ...uint32) []byte {
	for _, i := range instructions {
		to = binary.LittleEndian.AppendUint32(to, i)
	}
	return to
}

// stub is the code of a probe. The address of the interpreter's own entry follows it. At a method's entry x8 and x9 are free.
var stub = assemble(nil,
	0xa9bc53ec, // stp x12, x20, [sp, #-64]!
	0xa9017bfd, // stp x29, x30, [sp, #16]
	0xa9024fed, // stp x13, x19, [sp, #32]
	0xa90307e0, // stp x0, x1, [sp, #48]
	0x910003e0, // mov x0, sp
	setX1(ProbeOperation), callFutex, svc,
	0xa94307e0, // ldp x0, x1, [sp, #48]
	0x910103ff, // add sp, sp, #64
	0x58000049, // ldr x9, the address that follows
	0xd61f0120, // br x9
)

// probedCall reads what the stub has pushed.
func (v *VM) probedCall(pushed uint64) probedCall {
	senderStack := pushed + 32
	if v.version() >= 20 { // it has moved from x13 to x19
		senderStack += 8
	}
	caller := registers{sp: v.U64(senderStack), fp: v.U64(pushed + 16), pc: v.U64(pushed + 24)}
	return probedCall{method: v.U64(pushed), lastArgument: v.U64(pushed + 8), caller: caller}
}

// dispatchTable returns an address in one of the tables. No symbol names them, but the interpreter loads one into x21 after each call.
func (v *VM) dispatchTable([]codelet) uint64 {
	interpreter := v.pointer(static, "AbstractInterpreter._code")
	start, size := v.pointer(interpreter, "StubQueue._stub_buffer"), v.u32(interpreter, "StubQueue._queue_end")
	var table uint64
	for pc := start; pc < start+size; pc += 4 {
		next, isSet := x21After(uint32(v.U32(pc)), pc, table)
		if !isSet && table != 0 && table%8 == 0 && v.IsMapped(table) && v.U64(table)-start < size {
			return table
		}
		table = next
	}
	remote.Fail("its interpreter has no known table of bytecodes")
	return 0
}

// x21After executes an instruction, if it is one of those that build an address in x21.
func x21After(instruction uint32, pc, x21 uint64) (_ uint64, isSet bool) {
	i := uint64(instruction)
	half, shift := i>>5&0xffff, 16*(i>>21&3)
	switch {
	case i&0x9f00001f == 0x90000015: // adrp
		pages := int64((i>>5&0x7ffff<<2|i>>29&3)<<43) >> 43
		return pc&^0xfff + uint64(pages<<12), true
	case i&0xff80001f == 0xd2800015: // movz
		return half << shift, true
	case i&0xff80001f == 0xf2800015: // movk
		return x21&^(0xffff<<shift) | half<<shift, true
	case i&0xffc003ff == 0x910002b5: // add x21, x21, #n
		return x21 + i>>10&0xfff, true
	}
	return 0, false
}

func (c *hookCode) add(instructions ...uint32) { c.bytes = assemble(c.bytes, instructions...) }

// wordsTo returns the distance from the next instruction to a place in the code, in a field of so many bits.
func (c *hookCode) wordsTo(place, bits int) uint32 {
	return uint32((place-len(c.bytes))/4) & (1<<bits - 1)
}

// addShared adds the part that all entries share. ToLoader leads from a method to its class loader. It goes on at the address in x9.
// Between two bytecodes the interpreter may call the JVM, so of the registers up to x17 only x0 is in use, for the top of the stack.
func (c *hookCode) addShared(toLoader []uint64) {
	const goOn = 0xd61f0120 // br x9

	c.add(0xf84003a4 | (512-methodSlot)<<12) // ldur x4, [x29, #-methodSlot]
	c.add(0xaa0403e8)                        // mov x8, x4
	for _, offset := range toLoader {
		c.add(0xf9400108 | uint32(offset/8)<<10) // ldr x8, [x8, #offset]
	}
	c.add(0x5800000a | c.wordsTo(bootLoaderAt, 19)<<5) // ldr x10, bootLoaderAt
	c.add(0xeb0a011f, 0x54000041, goOn)                // cmp x8, x10; if equal, go on

	c.add(0x5800000b | c.wordsTo(silencedAt, 19)<<5) // ldr x11, silencedAt
	c.add(0xd36ebaca)                                // ubfx x10, x22, #46, #1
	c.add(0x92407ac8)                                // and x8, x22, #0x7fffffff
	c.add(0xaa0a7d08)                                // orr x8, x8, x10, lsl #31
	c.add(0x8b08016b)                                // add x11, x11, x8
	c.add(0x39400168, 0x34000048, goOn)              // ldrb w8, [x11]; unless it is 0, go on

	c.add(0xaa0003ea)             // mov x10, x0
	c.add(0xaa1603e0, 0xaa1d03e2) // mov x0, x22; mov x2, x29
	c.add(setX1(HookOperation), callFutex, svc)
	c.add(0x39000160)       // strb w0, [x11]
	c.add(0xaa0a03e0, goOn) // mov x0, x10
}

// addEntry adds code that passes through the shared part to an entry of the interpreter.
func (c *hookCode) addEntry(entry uint64) {
	c.add(0x58000049)                           // ldr x9, entry
	c.add(0x14000000 | c.wordsTo(sharedAt, 26)) // b
	c.add64(entry)
}
