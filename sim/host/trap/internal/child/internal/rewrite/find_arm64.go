package rewrite

import (
	"debug/elf"
	"encoding/binary"
	"slices"
)

// Names says which instructions are replaced.
const Names = "mrs cntvct_el0 or mrs rndr"

// The instructions that are replaced, without the register that they write.
const (
	readFrequency               = 0xd53be000
	readCounter, readCounterNow = 0xd53be040, 0xd53be0c0
	readRandom, readSeed        = 0xd53b2400, 0xd53b2420

	registerMask = 31
)

var names = map[uint32]string{
	readFrequency: "mrs cntfrq_el0", readCounter: "mrs cntvct_el0", readCounterNow: "mrs cntvctss_el0", readRandom: "mrs rndr", readSeed: "mrs rndrrs",
}

// site is an instruction that is replaced.
type site struct {
	address     uint64
	instruction uint32
	polls       bool // it is the entry of one of the polls, and is only moved
}

// addInstructions takes a word of a code section for an instruction if it is in a function. Assembly code often has no frame
// description, and has its tables between its functions, so there a word counts if a return follows soon.
//
// Options.HidesCore needs nothing here: the kernel gives all cores the same MPIDR_EL1.
func (p *Plan) addInstructions(f *elf.File, content, text []byte) {
	const upperHalf = readCounter >> 16
	for at := 0; at+4 <= len(text); at += 4 {
		word := binary.LittleEndian.Uint32(text[at:])
		if word>>16 != upperHalf {
			continue
		}
		switch name, address := names[word&^registerMask], p.Start+uint64(at); {
		case name == "" || !inCodeSection(f, address):
		case returnsSoon(text[at:]) || inFunction(f, content, address):
			p.sites = append(p.sites, site{address: address, instruction: word})
		default:
			p.Left = append(p.Left, name)
		}
	}
}

// inCodeSection is needed because the executable segment has the read-only data too. A file without sections is all code.
func inCodeSection(f *elf.File, address uint64) bool {
	return len(f.Sections) == 0 || slices.ContainsFunc(f.Sections, func(s *elf.Section) bool {
		return s.Flags&elf.SHF_EXECINSTR != 0 && address-s.Addr < s.Size
	})
}

func returnsSoon(code []byte) bool {
	const ret, soon = 0xd65f03c0, 256
	for at := 0; at+4 <= min(len(code), soon); at += 4 {
		if binary.LittleEndian.Uint32(code[at:]) == ret {
			return true
		}
	}
	return false
}

func inFunction(f *elf.File, content []byte, address uint64) bool {
	frames := f.Section(".eh_frame")
	if frames == nil {
		return false
	}
	for from, to := range functions(part(content, frames.Offset, frames.Size), frames.Addr) {
		if from <= address && address < to {
			return true
		}
	}
	return false
}

// pollSize is how much of a function addPoll needs.
const pollSize = 4

// addPoll needs a function that begins with its stack check, where no flag is live.
func (p *Plan) addPoll(code []byte, address uint64) {
	const loadStackGuard = 0xf9400b80 // MOVD 16(g), to any register
	if len(code) < pollSize {
		return
	}
	if word := binary.LittleEndian.Uint32(code); word&^registerMask == loadStackGuard {
		p.sites = append(p.sites, site{address: address, instruction: word, polls: true})
	}
}
