package rewrite

import "encoding/binary"

// The instructions that say on which core a thread runs. They are replaced with Options.HidesCore.
const (
	rdpid = "rdpid"
	cpuid = "cpuid"
)

const cpuidCode = "\x0f\xa2"

// coreName returns one of those, or "".
func (in instruction) coreName() string {
	switch b := in.code[in.opcode:]; {
	case string(b) == cpuidCode:
		return cpuid
	case len(b) == 3 && in.code[0] == 0xf3 && b[0] == 0x0f && b[1] == 0xc7 && b[2] >= 0xf8:
		return rdpid
	}
	return ""
}

// clearRegister stands in for rdpid. MOV changes no flag.
func (a *assembler) clearRegister(in instruction) {
	if rex := in.code[in.opcode-1]; rex&0xf1 == 0x41 {
		a.emit(0x41)
	}
	a.emit(0xb8|in.code[in.opcode+2]&7, 0, 0, 0, 0)
}

const eax, ecx, edx, ebx = 0, 1, 2, 3

// coreFields are the results of cpuid that have an APIC id, or the number of a core or a node, with the bits to keep.
var coreFields = []struct {
	leaf     uint32
	register byte
	kept     uint32
}{
	{1, ebx, 0x00ffffff}, {0xb, edx, 0}, {0x1f, edx, 0}, {0x80000026, edx, 0},
	{0x8000001e, eax, 0}, {0x8000001e, ebx, 0xffffff00}, {0x8000001e, ecx, 0xffffff00},
}

// maskedCPUID stands in for cpuid, and gives the answer of the first core.
func (a *assembler) maskedCPUID() {
	const redZone, andSize = 128, 6
	a.moveStack(-redZone)
	a.emit(0x9c, 0x50) // PUSHF; PUSH AX, the leaf
	a.emit([]byte(cpuidCode)...)
	for _, f := range coreFields {
		a.emit(binary.LittleEndian.AppendUint32([]byte{0x81, 0x3c, 0x24}, f.leaf)...)        // CMPL (SP), $leaf
		a.emit(0x75, andSize)                                                                // JNE
		a.emit(binary.LittleEndian.AppendUint32([]byte{0x81, 0xe0 | f.register}, f.kept)...) // ANDL $kept, register
	}
	a.moveStack(8)
	a.emit(0x9d) // POPF
	a.moveStack(redZone)
}
