package rewrite

import (
	"encoding/binary"
	"slices"
)

const (
	jumpSize = 5

	opCall, opJump, opShortJump, opReturn, opIndirect = 0xe8, 0xe9, 0xeb, 0xc3, 0xff
)

// Place returns where to ask for an area of a size: just below the file.
func (p *Plan) Place(bias, size uint64, _ func() (maps []byte)) uint64 {
	return (p.Lowest+bias)&^(pageSize-1) - size
}

// Reaches reports whether trampolines can be in an area.
func (p *Plan) Reaches(bias, area uint64) bool {
	const reach = 1 << 30 // half of what a jump has, as a displaced instruction may refer to the file's data
	return max(area, p.End+bias)-min(area, p.Start+bias) <= reach
}

// Code returns the trampolines, for an area within 2 GiB of the code, and then the jumps to them. Bias is what the loader has
// added to the addresses of the file.
func (p *Plan) Code(bias, area uint64, f Functions) []Edit {
	a := assembler{area: area, code: binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, f.Ticks), f.Random)}
	edits := []Edit{{Address: area}}
	for _, s := range p.sites {
		address := s.address + bias
		entry := assembler{area: address}
		entry.refer(a.here(), opJump)
		edits = append(edits, Edit{address, entry.code})
		if s.polls {
			a.callFar(f.Poll)
		}
		for _, in := range s.displaced {
			a.move(in, address)
			address += uint64(len(in.code))
		}
		if s.calls {
			a.enterForecast(f.Forecast, address)
		} else {
			a.refer(address, opJump)
		}
	}
	edits[0].Code = a.code
	return edits
}

// target returns the address that the relative operand means, if the instruction is at an address.
func (in instruction) target(address uint64) uint64 {
	distance := int64(int8(in.code[in.relative]))
	if operand := in.code[in.relative:]; len(operand) >= 4 {
		distance = int64(int32(binary.LittleEndian.Uint32(operand)))
	}
	return address + uint64(len(in.code)) + uint64(distance)
}

// movable is false for calls, since no exception could unwind through a trampoline, and for jumps that have no long form.
func (in instruction) movable() bool {
	op := in.code[in.opcode]
	isLoop := op&0xfc == 0xe0
	return op != opCall && !isLoop && !(op == opIndirect && in.code[in.opcode+1]>>4&3 == 1)
}

// ends reports whether the next instruction is reached only from elsewhere, such as a table of jumps.
func (in instruction) ends() bool {
	op := in.code[in.opcode]
	return op == opJump || op == opShortJump || op == opReturn || in.jumpsIndirectly()
}

func (in instruction) jumpsIndirectly() bool {
	return in.code[in.opcode] == opIndirect && in.code[in.opcode+1]>>4&3 == 2
}

// assembler appends code to an area that begins with the two addresses of Functions.
type assembler struct {
	area uint64
	code []byte
}

func (a *assembler) here() uint64   { return a.area + uint64(len(a.code)) }
func (a *assembler) emit(b ...byte) { a.code = append(a.code, b...) }

// refer emits an instruction that ends with its distance from a target.
func (a *assembler) refer(target uint64, opcode ...byte) {
	a.emit(opcode...)
	a.code = binary.LittleEndian.AppendUint32(a.code, uint32(target-a.here()-4))
}

// move emits what has the effect of an instruction that was at an address.
func (a *assembler) move(in instruction, address uint64) {
	switch op, name := in.code[in.opcode], in.name(); {
	case name == rdpid:
		a.clearRegister(in)
	case name == cpuid:
		a.maskedCPUID()
	case name != "":
		a.standIn(in, name)
	case in.relative == 0:
		a.emit(in.code...)
	case op == opShortJump:
		a.refer(in.target(address), opJump)
	case op&0xf0 == 0x70: // a short conditional jump
		a.refer(in.target(address), 0x0f, op+0x10)
	default:
		code := slices.Clone(in.code)
		binary.LittleEndian.PutUint32(code[in.relative:], uint32(in.target(address)-a.here()-uint64(len(code))))
		a.emit(code...)
	}
}

func (a *assembler) standIn(in instruction, name string) {
	const skipped = 128 + 8 // the red zone, and a word for the random bits
	a.moveStack(-skipped)
	if name == rdtsc || name == rdtscp {
		a.refer(a.area, opIndirect, 0x15) // CALL
	} else {
		a.refer(a.area+8, opIndirect, 0x15)
		a.loadInto(in)
	}
	if name == rdtscp {
		a.emit(0xb9, 0, 0, 0, 0) // MOV $0, ECX: the number of the processor
	}
	a.moveStack(skipped)
}

// moveStack uses LEA, which changes no flag.
func (a *assembler) moveStack(by int32) {
	a.code = binary.LittleEndian.AppendUint32(append(a.code, 0x48, 0x8d, 0xa4, 0x24), uint32(by))
}

// loadInto moves the top of the stack into the register of an rdrand, with its size.
func (a *assembler) loadInto(in instruction) {
	for _, prefix := range in.code[:in.opcode] {
		if isREX := prefix&0xf0 == 0x40; isREX { // the register moves from the field of the base to its own
			prefix = prefix&0x48 | prefix&1<<2
		}
		a.emit(prefix)
	}
	a.emit(0x8b, in.code[in.opcode+2]&7<<3|4, 0x24)
}
