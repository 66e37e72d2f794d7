package golang

import (
	"cmp"
	"debug/elf"
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// image is an executable as it is loaded at the addresses of its file.
type image struct {
	*elf.File
	pointers []pointer // sorted by address
}

// pointer is one that the loader writes into a position-independent executable. The file may have zero in its place.
type pointer struct{ address, value uint64 }

const pointerSize = 8

func (x *image) readPointers() {
	const entrySize, kindField, addendField = 24, 8, 16
	for _, s := range x.Sections {
		if s.Type != elf.SHT_RELA {
			continue
		}
		for entry := range slices.Chunk(x.contentOf(s), entrySize) {
			if kind := u32(entry, kindField); kind == relativeRelocation {
				x.pointers = append(x.pointers, pointer{u64(entry, 0), u64(entry, addendField)})
			}
		}
	}
	sorting.Func(x.pointers, func(p, q pointer) int { return cmp.Compare(p.address, q.address) })
}

// relocate writes the pointers into the bytes at an address. Pointers are aligned, and so are sections and blocks that have any.
func (x *image) relocate(address uint64, b []byte) {
	first, _ := slices.BinarySearchFunc(x.pointers, address, func(p pointer, a uint64) int { return cmp.Compare(p.address, a) })
	for _, p := range x.pointers[first:] {
		if p.address+pointerSize > address+uint64(len(b)) {
			break
		}
		binary.LittleEndian.PutUint64(b[p.address-address:], p.value)
	}
}

func (x *image) contentOf(s *elf.Section) []byte {
	data, err := s.Data()
	if err != nil {
		remote.Fail("its section %s cannot be read", s.Name)
	}
	if s.Type == elf.SHT_PROGBITS {
		x.relocate(s.Addr, data)
	}
	return data
}

// Read implements remote.Target. What the file lacks of a page is zero.
func (x *image) Read(address uint64, b []byte) (mapped bool) {
	clear(b)
	for _, p := range x.Progs {
		from, to := max(address, p.Vaddr), min(address+uint64(len(b)), p.Vaddr+p.Filesz)
		if p.Type == elf.PT_LOAD && from < to {
			_, err := p.ReadAt(b[from-address:to-address], int64(from-p.Vaddr))
			mapped = err == nil
		}
	}
	x.relocate(address, b)
	return mapped
}

// Write implements remote.Target.
func (*image) Write(uint64, []byte) bool { return false }

// WriteCode implements remote.Target.
func (*image) WriteCode(uint64, []byte) bool { return false }
