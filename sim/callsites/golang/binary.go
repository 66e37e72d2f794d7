package golang

import (
	"debug/buildinfo"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Binary is the executable of a Go program.
type Binary struct {
	// Module is the path of its main module, and Main the file of its main function where it was built.
	Module, Main string
	IsTest       bool
	IsPIE        bool   // it is position-independent
	IsCovered    bool   // it was built with -cover
	Release      string // of Go

	entry        uint64 // like all addresses here, that in the file
	table        *table
	runtime      runtimeLayout
	standardRoot string
	coverage     coverageLayout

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
	b := &Binary{Module: build.Main.Path, IsTest: strings.HasSuffix(build.Path, ".test"), calls: map[uint64]call{}}
	b.IsPIE, b.entry = f.Type == elf.ET_DYN, f.Entry
	b.IsCovered, b.Release = slices.Contains(build.Settings, debug.BuildSetting{Key: "-cover", Value: "true"}), build.GoVersion
	if b.IsCovered {
		b.coverage = findCoverage(f)
	}
	var m remote.Memory
	x := &image{File: f}
	if err := m.Visit(x, func() { b.read(x, &m) }); err != nil {
		return nil, fmt.Errorf("the layout of %s is unknown: %w", build.GoVersion, err)
	}
	return b, nil
}

func (b *Binary) read(x *image, m *remote.Memory) {
	x.readPointers()
	b.table = readTable(x)
	b.runtime = readRuntime(b.table, m)
	b.standardRoot = strings.TrimSuffix(b.table.fileOf("runtime.main"), "runtime/proc.go")
	b.Main = b.table.fileOf("main.main")
}

func u32(b []byte, at uint64) uint64 { return uint64(binary.LittleEndian.Uint32(b[at:])) }
func u64(b []byte, at uint64) uint64 { return binary.LittleEndian.Uint64(b[at:]) }
