package rewrite

import (
	"bytes"
	"debug/elf"
	"slices"
)

// Names says which instructions are replaced.
const Names = "rdtsc or rdrand"

// The instructions that are replaced.
const (
	rdtsc  = "rdtsc"
	rdtscp = "rdtscp"
	rdrand = "rdrand"
	rdseed = "rdseed"
)

// name returns one of those, or "".
func (in instruction) name() string {
	const onlyIfRDPID = 0xf3
	switch b := in.code[in.opcode:]; {
	case in.hidesCore && in.coreName() != "":
		return in.coreName()
	case string(b) == "\x0f\x31":
		return rdtsc
	case string(b) == "\x0f\x01\xf9":
		return rdtscp
	case len(b) != 3 || b[0] != 0x0f || b[1] != 0xc7 || b[2] < 0xf0 || in.code[0] == onlyIfRDPID:
		return ""
	case b[2] < 0xf8:
		return rdrand
	}
	return rdseed
}

// site is an instruction that is replaced, with as many of the following ones as a jump needs room.
type site struct {
	address   uint64
	displaced []instruction
	polls     bool // it is the entry of one of the polls, and no instruction is replaced
	calls     bool // a system call follows, and no instruction is replaced
}

func (p *Plan) decode(code []byte) (instruction, bool) {
	in, ok := decode(code)
	in.hidesCore = p.options.HidesCore
	return in, ok
}

func (p *Plan) addInstructions(f *elf.File, content, text []byte) {
	frames := f.Section(".eh_frame")
	if frames == nil {
		return
	}
	suspects := suspectsIn(text, p.Start)
	for from, to := range functions(part(content, frames.Offset, frames.Size), frames.Addr) {
		if i, _ := slices.BinarySearch(suspects, from); p.Start <= from && to <= p.End && i < len(suspects) && suspects[i] < to {
			p.addFunction(text[from-p.Start:to-p.Start], from)
		}
	}
}

// suspectsIn returns the addresses, in order, of bytes that look like one of the instructions. Most are parts of others.
func suspectsIn(text []byte, start uint64) (all []uint64) {
	for _, opcode := range []string{"\x0f\x31", "\x0f\xc7", "\x0f\x01\xf9", cpuidCode} {
		// The search is for the last byte, because 0x0f begins every instruction with a long opcode.
		for end := 0; ; {
			i := bytes.IndexByte(text[end:], opcode[len(opcode)-1])
			if i < 0 {
				break
			}
			if end += i + 1; bytes.HasSuffix(text[:end], []byte(opcode)) {
				all = append(all, start+uint64(end-len(opcode)))
			}
		}
	}
	slices.Sort(all)
	return all
}

// hasNamed reports whether the code has one of the instructions. Most suspected functions have none, and some are very long.
func (p *Plan) hasNamed(code []byte) bool {
	for len(code) > 0 {
		in, ok := p.decode(code)
		if !ok || in.name() != "" {
			return ok
		}
		code = code[len(in.code):]
	}
	return false
}

// decodeFunction returns the instructions and the targets of their branches, or nothing unless all bytes are instructions.
func (p *Plan) decodeFunction(code []byte, start uint64) (all []instruction, targets map[uint64]bool) {
	targets = map[uint64]bool{}
	for rest, address := code, start; len(rest) > 0; {
		in, ok := p.decode(rest)
		if !ok {
			return nil, nil
		}
		if in.branches {
			targets[in.target(address)] = true
		}
		all, rest, address = append(all, in), rest[len(in.code):], address+uint64(len(in.code))
	}
	return all, targets
}

func (p *Plan) addFunction(code []byte, start uint64) {
	if !p.hasNamed(code) {
		return
	}
	all, targets := p.decodeFunction(code, start)
	for address := start; len(all) > 0; {
		passed := all[:1]
		if name := all[0].name(); name != "" {
			if displaced := displace(all, address, targets); displaced != nil {
				passed, p.sites = displaced, append(p.sites, site{address: address, displaced: displaced})
			} else if name != cpuid { // nearly all of those ask for features
				p.Left = append(p.Left, name)
			}
		}
		all, address = all[len(passed):], address+sizeOf(passed)
	}
}

// displace returns a copy of the first instructions that a jump covers, or nil if they cannot be moved.
func displace(all []instruction, address uint64, targets map[uint64]bool) (moved []instruction) {
	for _, in := range all {
		if len(moved) > 0 && (targets[address+sizeOf(moved)] || !in.movable() || moved[len(moved)-1].ends()) {
			break
		}
		in.code = slices.Clone(in.code)
		if moved = append(moved, in); sizeOf(moved) >= jumpSize {
			return moved
		}
	}
	return nil
}

func sizeOf(all []instruction) (size uint64) {
	for _, in := range all {
		size += uint64(len(in.code))
	}
	return size
}
