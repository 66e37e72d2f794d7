package golang

import (
	"debug/elf"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Coverage is what a process has counted, in the formats of Go's internal/coverage.
type Coverage struct {
	Packages [][]byte // the metadata of each, in the order in which the counters number them
	Counters []uint32
}

// ErrNoSymbols says that the coverage counters of a program cannot be found.
var ErrNoSymbols = errors.New("it has no symbols for its counters; build it with Go 1.23 or later, and without -ldflags=-s")

// coverageLayout has the addresses of the list of packages and of the counters. They are zero without symbols.
type coverageLayout struct{ packages, counters, end uint64 }

func findCoverage(f *elf.File) (l coverageLayout) {
	symbols, _ := f.Symbols() // a stripped file has none
	for _, s := range symbols {
		switch s.Name {
		case "internal/coverage/rtcov.Meta":
			l.packages = s.Value
		case "runtime.covctrs":
			l.counters = s.Value
		case "runtime.ecovctrs":
			l.end = s.Value
		}
	}
	return l
}

// Coverage reads the counters of a process of a binary that IsCovered. The program itself writes them only when it exits, which
// a server that is killed never does. The result is empty if the process is gone.
func (b *Binary) Coverage(t remote.Target, auxv func() []byte) (Coverage, error) {
	if b.coverage.packages == 0 || b.coverage.end <= b.coverage.counters {
		return Coverage{}, ErrNoSymbols
	}
	var c Coverage
	var m remote.Memory
	if m.Visit(t, func() { c = b.Loaded(auxv).readCoverage(&m) }) != nil {
		return Coverage{}, nil
	}
	return c, nil
}

func (b Process) readCoverage(m *remote.Memory) (c Coverage) {
	const entrySize, lengthField, counterSize = 64, 8, 4 // the first two are of rtcov.CovMetaBlob
	list, count := m.U64(b.shift+b.coverage.packages), m.U64(b.shift+b.coverage.packages+pointerSize)
	for i := range count {
		entry := list + i*entrySize
		c.Packages = append(c.Packages, copyOf(m, m.U64(entry), m.U32(entry+lengthField)))
	}
	for word := range slices.Chunk(copyOf(m, b.shift+b.coverage.counters, b.coverage.end-b.coverage.counters), counterSize) {
		c.Counters = append(c.Counters, binary.LittleEndian.Uint32(word))
	}
	return c
}

// copyOf reads in parts, because one read has a limit.
func copyOf(m *remote.Memory, address, size uint64) (b []byte) {
	const part = 64 << 10
	for at := uint64(0); at < size; at += part {
		b = append(b, m.Bytes(address+at, min(part, size-at))...)
	}
	return b
}
