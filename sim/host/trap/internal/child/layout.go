//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Docker's default seccomp profile does not let a process turn off address randomization. There, each new program is
// stopped before its first instruction, when only its stack holds addresses, and its few mappings are moved to fixed ones.
// The kernel would still place later mappings downwards from a random base. So a reservation covers every base that it can
// have drawn, and they begin below that.

// randomized reports whether this process is unable to turn off address randomization for its children.
var randomized = sync.OnceValue(func() bool {
	const query = 0xffffffff
	runtime.LockOSThread() // a personality belongs to a thread
	defer runtime.UnlockOSThread()
	before, _, _ := syscall.RawSyscall(syscall.SYS_PERSONALITY, query, 0, 0)
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PERSONALITY, addrNoRandomize, 0, 0); errno != 0 {
		return true
	}
	syscall.RawSyscall(syscall.SYS_PERSONALITY, before, 0, 0)
	return false
})

// errRandomized has the remedy for a machine on which that fails too.
var errRandomized = errors.New("address randomization cannot be turned off, and the program cannot be moved to fixed addresses; " +
	"in a container, allow ptrace or add --security-opt seccomp=unconfined")

// Package arch has the fixed layout. These are needed on the way there.
const (
	lowestRandom = 1 << 40 // an executable below this has its own address
	stagingArea  = 0x2000_0000_0000
	stagingSize  = 1 << 36 // for each part, and before them for a system call instruction
)

// span is a range of addresses.
type span struct{ from, to uint64 }

// part is the mappings that move together: those of a file with its zeroed data, of the vDSO, or the stack.
type part struct {
	span
	name     string
	mappings []span
	target   uint64 // of from
}

// contains is false for a gap between the mappings, where another part may lie.
func (p *part) contains(address uint64) bool {
	return slices.ContainsFunc(p.mappings, func(m span) bool { return m.from <= address && address < m.to })
}

// layout is the parts of a new program.
type layout []*part

// moved returns where an address will be.
func (l layout) moved(address uint64) uint64 {
	for _, p := range l {
		if p.contains(address) {
			return address - p.from + p.target
		}
	}
	return address
}

// named returns a part, and adds it if it is new. Its mappings need not be adjacent: the kernel may put the vDSO between the
// segments of the loader.
func (l *layout) named(name string, from uint64) *part {
	if i := slices.IndexFunc(*l, func(p *part) bool { return p.name == name }); i >= 0 {
		return (*l)[i]
	}
	p := &part{span: span{from: from}, name: name}
	*l = append(*l, p)
	return p
}

// readLayout reads the real file maps of a program that has run no instruction. Entry is an address in its executable.
func readLayout(maps string, entry uint64) (l layout, executable *part) {
	var p *part // of the previous line
	for line := range strings.Lines(maps) {
		var m span
		fmt.Sscanf(line, "%x-%x", &m.from, &m.to)
		name := strings.Join(strings.Fields(line)[5:], " ")
		if strings.HasPrefix(name, "[vvar") {
			name = "[vdso]"
		}
		if m.from >= arch.StackTop { // [vsyscall]
			break
		}
		if zeroed := name == "" || name == "[heap]"; p == nil || !zeroed {
			p = l.named(name, m.from)
		}
		p.to, p.mappings = m.to, append(p.mappings, m)
	}
	for _, p := range l {
		switch {
		case p.name == "[stack]":
			p.target = arch.StackTop - (p.to - p.from)
		case p.name == "[vdso]":
			p.target = arch.VDSOBase
		case p.contains(entry):
			p.target, executable = arch.ProgramBase, p
		default:
			p.target = arch.LoaderBase
		}
		if p.from < lowestRandom {
			p.target = p.from
		}
	}
	return l, executable
}

// Types of entries in the auxiliary vector whose values are addresses.
const auxHeaders, auxLoader, auxEntry, auxPlatform, auxRandom, auxFileName, auxVDSO = 3, 7, 9, 15, 25, 31, 33

// start is what the kernel has put on the stack of a new program, below the strings.
type start struct {
	pointers []uint64 // the count of arguments, and the two lists with their ends
	aux      []uint64 // types and values
}

func readStart(stack []byte) (s start) {
	next := func() (word uint64) {
		word, stack = binary.LittleEndian.Uint64(stack), stack[8:]
		return word
	}
	s.pointers = []uint64{next()}
	for ends := 0; ends < 2; {
		if s.pointers = append(s.pointers, next()); s.pointers[len(s.pointers)-1] == 0 {
			ends++
		}
	}
	for len(s.aux) == 0 || s.aux[len(s.aux)-2] != 0 {
		s.aux = append(s.aux, next(), next())
	}
	return s
}

func (s start) value(kind uint64) uint64 {
	for i := 0; i < len(s.aux); i += 2 {
		if s.aux[i] == kind {
			return s.aux[i+1]
		}
	}
	return 0
}

// relocate returns the new stack up to the strings, which begin at an address. It lacks the random gap that the kernel has left.
func (s start) relocate(l layout, strings uint64) (stack []byte) {
	const platform, randomSize = abi.Machine + "\x00", 16
	for i := range s.pointers[1:] {
		s.pointers[i+1] = l.moved(s.pointers[i+1])
	}
	platformAt := strings&^15 - uint64(len(platform))
	for i := 0; i < len(s.aux); i += 2 {
		switch value := &s.aux[i+1]; s.aux[i] {
		case auxHeaders, auxLoader, auxEntry, auxFileName, auxVDSO:
			*value = l.moved(*value)
		case auxPlatform:
			*value = platformAt
		case auxRandom: // prepare fills it
			*value = platformAt - randomSize
		}
	}
	words := Bytes(slices.Concat(s.pointers, s.aux))
	sp := (platformAt - randomSize - uint64(len(words))) &^ 15
	stack = make([]byte, strings-sp)
	copy(stack, words)
	copy(stack[platformAt-sp:], platform)
	return stack
}

// memoryMap is struct prctl_mm_map: the addresses that the kernel keeps of a process.
type memoryMap struct {
	code, data       span
	heap             span
	stack            uint64
	args, env        span
	aux              uint64
	auxSize, exeFile uint32
}

// readMemoryMap reads the real file stat, and returns the addresses as they will be.
func readMemoryMap(stat string, l layout) memoryMap {
	fields := strings.Fields(stat[strings.LastIndexByte(stat, ')')+1:])
	at := func(field int) span { // as proc(5) numbers them
		from, _ := strconv.ParseUint(fields[field-3], 10, 64)
		to, _ := strconv.ParseUint(fields[field-2], 10, 64)
		return span{l.moved(from), l.moved(from) + to - from}
	}
	return memoryMap{code: at(26), data: at(45), args: at(48), env: at(50), exeFile: ^uint32(0)}
}

// fixLayout moves a program that is stopped before its first instruction.
func (r *tracer) fixLayout() error {
	t, regs := r.thread, r.registers()
	pc, sp := regs.Position()
	maps, err := os.ReadFile(t.Proc("maps"))
	stat, err2 := os.ReadFile(t.Proc("stat"))
	if err = cmp.Or(err, err2); err != nil {
		return err
	}
	l, _ := readLayout(string(maps), 0) // the stack says which part is the executable
	stack := l[slices.IndexFunc(l, func(p *part) bool { return p.name == "[stack]" })]
	old := make([]byte, stack.to-sp)
	if !t.Read(sp, old) {
		return errors.New("its stack cannot be read")
	}
	s := readStart(old)
	l, executable := readLayout(string(maps), s.value(auxEntry))
	if executable == nil {
		return errors.New("its entry point is not mapped")
	}
	m := readMemoryMap(string(stat), l)
	content := s.relocate(l, m.args.from)
	m.stack, m.aux, m.auxSize = m.args.from-uint64(len(content)), m.args.from-uint64(len(content))+8*uint64(len(s.pointers)), uint32(8*len(s.aux))
	m.heap.from = executable.target + executable.to - executable.from
	m.heap.to = m.heap.from

	c, err := r.beginCalls(regs)
	if err != nil {
		return err
	}
	c.move(l)
	if unused := l.moved(sp); c.err == nil && !(t.Write(unused, make([]byte, m.args.from-unused)) && t.Write(m.stack, content) && Store(t, callData, m)) {
		return errors.New("its stack cannot be written")
	}
	const setMemory, wholeMap = 35, 14
	c.call(syscall.SYS_PRCTL, setMemory, wholeMap, callData, uint64(len(bytesOf(&m))))
	regs.MoveTo(l.moved(pc), m.stack)
	return c.end(regs)
}

// move takes the parts to their targets by way of the staging area, because one may lie where another belongs.
func (c *caller) move(l layout) {
	const toFixed, anonymous = 1 | 2, syscall.MAP_PRIVATE | syscall.MAP_ANONYMOUS | syscall.MAP_NORESERVE | syscall.MAP_FIXED
	for _, staged := range []bool{false, true} {
		for i, p := range l {
			from, to := p.from, stagingArea+uint64(i+1)*stagingSize
			if staged {
				from, to = to, p.target
			}
			for _, m := range p.mappings {
				if size, offset := m.to-m.from, m.from-p.from; p.from >= lowestRandom {
					c.call(syscall.SYS_MREMAP, from+offset, size, size, toFixed, to+offset)
				}
			}
		}
	}
	c.call(syscall.SYS_MMAP, arch.ReservedFrom, arch.ReservedTo-arch.ReservedFrom, syscall.PROT_NONE, anonymous, ^uint64(0))
}
