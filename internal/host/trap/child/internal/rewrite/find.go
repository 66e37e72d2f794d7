package rewrite

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"slices"
)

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

// Plan is how the code of one file is rewritten. Its addresses are those of the file.
type Plan struct {
	// Left names the instructions of which there is at least one that cannot be replaced.
	Left []string
	// Entry is the entry point, and Lowest the address of the first segment.
	Entry, Lowest uint64
	// Start and End bound the executable segment, and Offset is where it starts in the file.
	Start, End, Offset uint64

	options Options
	sites   []site
}

// Options select what is rewritten beside the counter and the random numbers.
type Options struct {
	CountsPolls bool // see addPolls
	HidesCore   bool // rdpid and cpuid answer as on the first core
}

// site is an instruction that is replaced, with as many of the following ones as a jump needs room.
type site struct {
	address   uint64
	displaced []instruction
	polls     bool // it is the entry of one of the polls, and no instruction is replaced
}

// Empty reports whether nothing is to be replaced.
func (p *Plan) Empty() bool { return len(p.sites) == 0 }

// Find returns the plan for a file, which keeps no reference to the content. It is empty unless that is an ELF file for x86-64.
func Find(content []byte, o Options) *Plan {
	p := &Plan{options: o}
	p.addInstructions(content)
	if o.CountsPolls {
		p.addPolls(content)
	}
	return p
}

func (p *Plan) decode(code []byte) (instruction, bool) {
	in, ok := decode(code)
	in.hidesCore = p.options.HidesCore
	return in, ok
}

func (p *Plan) addInstructions(content []byte) {
	f, err := elf.NewFile(bytes.NewReader(content))
	if err != nil || f.Machine != elf.EM_X86_64 {
		return
	}
	text := p.locate(f, content)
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
	slices.Sort(p.Left)
	p.Left = slices.Compact(p.Left)
}

// part is nil if the file is too short.
func part(content []byte, offset, size uint64) []byte {
	if offset > uint64(len(content)) || size > uint64(len(content))-offset {
		return nil
	}
	return content[offset : offset+size]
}

// locate notes the addresses of the file, and returns its largest executable segment.
func (p *Plan) locate(f *elf.File, content []byte) (text []byte) {
	p.Entry, p.Lowest = f.Entry, ^uint64(0)
	for _, s := range f.Progs {
		if s.Type != elf.PT_LOAD {
			continue
		}
		p.Lowest = min(p.Lowest, s.Vaddr)
		if code := part(content, s.Off, s.Filesz); s.Flags&elf.PF_X != 0 && len(code) > len(text) {
			text, p.Start, p.End, p.Offset = code, s.Vaddr, s.Vaddr+s.Filesz, s.Off
		}
	}
	return text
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

// functions yields the bounds in the frame descriptions of .eh_frame, as every linker for x86-64 encodes them.
func functions(frames []byte, address uint64) func(yield func(from, to uint64) bool) {
	const headerSize = 16 // the length, the distance to the common entry or 0 for such an entry, the start and the size
	word := binary.LittleEndian.Uint32
	return func(yield func(from, to uint64) bool) {
		for at := uint64(0); at+headerSize <= uint64(len(frames)); at += 4 + uint64(word(frames[at:])) {
			from := address + at + 8 + uint64(int32(word(frames[at+8:])))
			to := from + uint64(word(frames[at+12:]))
			if word(frames[at:]) == 0 || word(frames[at+4:]) != 0 && from < to && !yield(from, to) {
				return
			}
		}
	}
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

func (p *Plan) addFunction(code []byte, start uint64) {
	if !p.hasNamed(code) {
		return
	}
	var all []instruction
	targets := map[uint64]bool{}
	for rest, address := code, start; len(rest) > 0; {
		in, ok := p.decode(rest)
		if !ok {
			return
		}
		if in.branches {
			targets[in.target(address)] = true
		}
		all, rest, address = append(all, in), rest[len(in.code):], address+uint64(len(in.code))
	}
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
