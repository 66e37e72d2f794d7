package rewrite

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
)

// reach is that of a branch, with room for the trampolines.
const reach = 127 << 20

// window returns the addresses at which an area can begin.
func (p *Plan) window(bias uint64) (lowest, highest uint64) {
	const lowestMapping = 64 << 10 // the greatest vm.mmap_min_addr in use
	byAddress := func(a, b site) int { return cmp.Compare(a.address, b.address) }
	first, last := slices.MinFunc(p.sites, byAddress).address+bias, slices.MaxFunc(p.sites, byAddress).address+bias
	return max(last, reach+lowestMapping) - reach, (first + reach) &^ (pageSize - 1)
}

// Place returns where to ask for an area of a size, given the process's file maps. The kernel's own choice is often out of
// reach. It takes the first free addresses below the file. Go's programs have none there, so they get the last ones within reach,
// which leaves their heap the most room.
func (p *Plan) Place(bias, size uint64, maps func() []byte) (area uint64) {
	lowest, highest := p.window(bias)
	var free uint64 // the end of the previous mapping
	for line := range bytes.Lines(maps()) {
		var from, to uint64
		fmt.Sscanf(string(line), "%x-%x", &from, &to)
		if area != 0 && area < p.Lowest+bias && from > p.Lowest+bias {
			break
		}
		if end := min(from, highest); end >= max(free, lowest)+size {
			area = end - size
		}
		free = to
	}
	return area
}

// Reaches reports whether trampolines can be in an area.
func (p *Plan) Reaches(bias, area uint64) bool {
	lowest, highest := p.window(bias)
	return lowest <= area && area <= highest
}

// Code returns the trampolines, for an area that they reach, and then the branches to them. Bias is what the loader has added to
// the addresses of the file. All branches between the two are direct, so BTI checks none.
func (p *Plan) Code(bias, area uint64, f Functions) []Edit {
	a := assembler{area: area}
	edits := []Edit{{Address: area}}
	for _, s := range p.sites {
		entry := assembler{area: s.address + bias}
		entry.branch(a.here())
		edits = append(edits, Edit{entry.area, entry.code})
		a.standIn(s, f)
		a.branch(entry.here())
	}
	edits[0].Code = a.code
	return edits
}

type assembler struct {
	area uint64
	code []byte
}

func (a *assembler) here() uint64     { return a.area + uint64(len(a.code)) }
func (a *assembler) emit(word uint32) { a.code = binary.LittleEndian.AppendUint32(a.code, word) }

func (a *assembler) branch(target uint64) {
	a.emit(0x14000000 | uint32((target-a.here())>>2)&(1<<26-1))
}

// Functions return their results in R16, and a call overwrites R30.
const resultRegister, linkRegister = 16, 30

func (a *assembler) set(register uint32, value uint64) {
	const movz, movk = 0xd2800000, 0xf2800000
	for i, opcode := range [...]uint32{movz, movk, movk, movk} {
		a.emit(opcode | uint32(i)<<21 | uint32(uint16(value>>(16*i)))<<5 | register)
	}
}

func (a *assembler) standIn(s site, f Functions) {
	const frequency = 1_000_000_000
	switch register, kind := s.instruction&registerMask, s.instruction&^registerMask; {
	case s.polls:
		const discard = 31
		a.call(f.Poll, discard)
		a.emit(s.instruction)
	case kind == readFrequency:
		a.set(register, frequency)
	case kind == readRandom || kind == readSeed:
		a.call(f.Random, register)
	default:
		a.call(f.Ticks, register)
	}
}

// call changes only the register that gets the result. It skips the 16 bytes below the stack pointer, where Go keeps the frame pointer.
func (a *assembler) call(function uint64, register uint32) {
	a.emit(0xa9be7bf0) // STP.W (R16, R30), -32(RSP)
	a.set(resultRegister, function)
	a.emit(0xd63f0200) // CALL (R16)
	switch register {
	case resultRegister:
		a.emit(0xf90003f0) // MOVD R16, (RSP)
	case linkRegister:
		a.emit(0xf90007f0) // MOVD R16, 8(RSP)
	default:
		a.emit(0xaa1003e0 | register) // MOVD R16, register
	}
	a.emit(0xa8c27bf0) // LDP.P 32(RSP), (R16, R30)
}
