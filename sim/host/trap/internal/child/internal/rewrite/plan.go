//go:build amd64 || arm64

package rewrite

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/symbols"
)

// Each architecture supplies Names, the type site, addInstructions, addPoll with pollSize, addCalls, addLibraryCalls, and the methods Place, Reaches and Code.

const pageSize = 4096

// Plan is how the code of one file is rewritten. Its addresses are those of the file.
type Plan struct {
	// Left names the instructions of which there is at least one that cannot be replaced.
	Left []string
	// HasCalls says that some system calls enter Functions.Forecast.
	HasCalls bool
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
	// GoCalls rewrites the system calls of a Go program whose polls are counted. Any other has no area for trampolines.
	GoCalls bool
	// OnlyCalls rewrites the system calls of a library, and nothing else.
	OnlyCalls bool
}

// Functions are the addresses of the code that stands in for the instructions. It must change no register but its results.
// Package arch has that code, and says where the results are.
type Functions struct {
	Ticks  uint64 // returns the counter
	Random uint64 // returns 64 bits, and sets the flags of success
	Poll   uint64 // has no result, and may change the flags
	// Forecast is jumped to before a system call, and jumps back to it or past it.
	Forecast uint64
}

// Edit is code for an address.
type Edit struct {
	Address uint64
	Code    []byte
}

// Size is how many bytes the trampolines take.
func (p *Plan) Size() uint64 { return uint64(len(p.Code(0, 0, Functions{})[0].Code)) }

// Empty reports whether nothing is to be replaced.
func (p *Plan) Empty() bool { return len(p.sites) == 0 }

// Find returns the plan for a file, which keeps no reference to the content. It is empty unless that is an ELF file for this
// architecture.
func Find(content []byte, o Options) *Plan {
	p := &Plan{options: o}
	if o.OnlyCalls {
		if f, err := symbols.Open(content); err == nil && f.Machine == abi.ELFMachine {
			p.addLibraryCalls(f, content, p.locate(f.File, content))
		}
		return p
	}
	if f, err := elf.NewFile(bytes.NewReader(content)); err == nil && f.Machine == abi.ELFMachine {
		p.addInstructions(f, content, p.locate(f, content))
	}
	slices.Sort(p.Left)
	p.Left = slices.Compact(p.Left)
	if o.CountsPolls {
		p.addPolls(content)
	}
	return p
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

// functions yields the bounds in the frame descriptions of .eh_frame, as every linker encodes them.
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

// polls are the functions of Go's runtime with which a goroutine looks at what other goroutines have done. Select and the
// iteration of a map draw random numbers, so a loop around them never returns to an earlier state.
var polls = []string{"runtime.selectgo", "runtime.chanrecv", "runtime.chansend", "runtime.mapiterinit", "runtime.mapIterStart"}

// goCalls are the functions through which the releases of Go make the system calls that a forecast can answer.
var goCalls = []string{
	"internal/runtime/syscall/linux.Syscall6", "internal/runtime/syscall.Syscall6", "runtime/internal/syscall.Syscall6", "runtime.futex",
}

// addPolls makes each poll of a Go program call Functions.Poll first. It also adds the program's system calls.
func (p *Plan) addPolls(content []byte) {
	f, err := symbols.Open(content)
	if err != nil || f.Machine != abi.ELFMachine || f.Go == nil {
		return
	}
	text := p.locate(f.File, content)
	for _, name := range polls {
		if function := f.Go.LookupFunc(name); function != nil {
			p.addPoll(part(text, function.Entry-p.Start, pollSize), function.Entry)
		}
	}
	if !p.options.GoCalls || p.Empty() {
		return
	}
	for _, name := range goCalls {
		if function := f.Go.LookupFunc(name); function != nil {
			p.addCalls(part(text, function.Entry-p.Start, function.End-function.Entry), function.Entry, nil)
		}
	}
}
