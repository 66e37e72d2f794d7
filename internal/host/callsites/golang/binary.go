package golang

import (
	"debug/buildinfo"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/abi"
	"github.com/zoobreak/zoobreak/internal/host/callsites/remote"
)

// Binary is the executable of a Go program.
type Binary struct {
	// Module is the path of its main module, and Main the file of its main function where it was built.
	Module, Main string
	IsTest       bool

	table        *table
	runtime      runtimeLayout
	standardRoot string

	mu    sync.Mutex
	calls map[uint64]call // by program counter
}

// call is what the table says about one instruction.
type call struct {
	frameSize uint64
	sites     []history.Site // innermost first: several if functions were inlined, none if the address is of no function
}

// ErrNotGo says that an executable was not built by Go.
var ErrNotGo = errors.New("it is no Go program")

type fileKey struct {
	path     string
	modified time.Time
}

type opening struct {
	binary *Binary
	err    error
}

var opened sync.Map // of fileKey to func() opening

// Open reads an executable, once in this process.
func Open(path string) (*Binary, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, ErrNotGo
	}
	once, _ := opened.LoadOrStore(fileKey{path, info.ModTime()}, sync.OnceValue(func() (o opening) {
		o.binary, o.err = open(path)
		return o
	}))
	o := once.(func() opening)()
	return o.binary, o.err
}

func open(path string) (*Binary, error) {
	build, err := buildinfo.ReadFile(path)
	if err != nil {
		return nil, ErrNotGo
	}
	f, err := elf.Open(path)
	if err != nil {
		return nil, ErrNotGo
	}
	defer f.Close()
	if f.Machine != abi.ELFMachine {
		return nil, errors.New("it is not for " + abi.Machine)
	}
	if f.Type != elf.ET_EXEC {
		return nil, errors.New("it was built with -buildmode=pie")
	}
	b := &Binary{Module: build.Main.Path, IsTest: strings.HasSuffix(build.Path, ".test"), calls: map[uint64]call{}}
	var m remote.Memory
	if err := m.Visit(image{f}, func() { b.read(f, &m) }); err != nil {
		return nil, fmt.Errorf("the layout of %s is unknown: %w", build.GoVersion, err)
	}
	return b, nil
}

func (b *Binary) read(f *elf.File, m *remote.Memory) {
	b.table = readTable(f)
	b.runtime = readRuntime(b.table, m)
	b.standardRoot = strings.TrimSuffix(b.table.fileOf("runtime.main"), "runtime/proc.go")
	b.Main = b.table.fileOf("main.main")
}

// image is an executable as it is loaded.
type image struct{ *elf.File }

// Read implements remote.Target. What the file lacks of a page is zero.
func (f image) Read(address uint64, b []byte) (mapped bool) {
	clear(b)
	for _, p := range f.Progs {
		from, to := max(address, p.Vaddr), min(address+uint64(len(b)), p.Vaddr+p.Filesz)
		if p.Type == elf.PT_LOAD && from < to {
			_, err := p.ReadAt(b[from-address:to-address], int64(from-p.Vaddr))
			mapped = err == nil
		}
	}
	return mapped
}

// Write implements remote.Target.
func (image) Write(uint64, []byte) bool { return false }

// WriteCode implements remote.Target.
func (image) WriteCode(uint64, []byte) bool { return false }

func contentOf(s *elf.Section) []byte {
	data, err := s.Data()
	if err != nil {
		remote.Fail("its section %s cannot be read", s.Name)
	}
	return data
}

func u32(b []byte, at uint64) uint64 { return uint64(binary.LittleEndian.Uint32(b[at:])) }
func u64(b []byte, at uint64) uint64 { return binary.LittleEndian.Uint64(b[at:]) }
