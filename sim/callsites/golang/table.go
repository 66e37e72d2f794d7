package golang

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"math"
	"sort"
	"strings"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// table is the runtime's table of functions and lines. Package debug/gosym reads it too, but gives neither the sizes of
// frames nor the functions that were inlined.
type table struct {
	names, units, files, values, functions []byte
	count                                  uint64 // of functions
	quantum                                uint64 // the unit of differences of addresses

	text   uint64 // the address from which entries count
	inline []byte // from the address at which the functions' data begin; nil if that was not found
}

// The parts of runtime.pcHeader.
const (
	tableMagic, headerQuantum = 0xfffffff1, 6

	headerCount, headerNames, headerUnits, headerFiles, headerValues, headerFunctions = 8, 32, 40, 48, 56, 64
)

// findTable returns the address of the table, and the bytes from there on. Before Go 1.26, that of a PIE is among the data that
// the loader relocates, where an external linker leaves it no section of its own.
func findTable(f *image) (address uint64, data []byte) {
	for _, name := range []string{".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro"} {
		s := f.Section(name)
		if s == nil {
			continue
		}
		data = f.contentOf(s)
		for at := uint64(0); at+headerFunctions < uint64(len(data)); at += pointerSize {
			const pointerSizeField = 7
			if u32(data, at) == tableMagic && data[at+4] == 0 && data[at+5] == 0 && data[at+pointerSizeField] == pointerSize {
				return s.Addr + at, data[at:]
			}
		}
	}
	remote.Fail("it has no table of lines in a known format")
	return 0, nil
}

func readTable(f *image) *table {
	address, data := findTable(f)
	from := func(field uint64) []byte { return data[u64(data, field):] }
	t := &table{
		names: from(headerNames), units: from(headerUnits), files: from(headerFiles), values: from(headerValues),
		functions: from(headerFunctions), count: u64(data, headerCount), quantum: uint64(data[headerQuantum]),
	}
	module := moduleData(f, address, address+u64(data, headerNames))
	const textField = 22 * 8 // after six slices and three addresses
	t.text = u64(module, textField)
	t.findInlineTrees(f, module[textField:])
	return t
}

// moduleData returns the bytes from runtime.firstmoduledata on, which begins with the addresses of the table and of its names.
func moduleData(f *image, table, names uint64) []byte {
	beginning := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, table), names)
	for _, s := range f.Sections {
		if s.Type != elf.SHT_PROGBITS || s.Flags&elf.SHF_WRITE == 0 {
			continue
		}
		data := f.contentOf(s)
		if at := bytes.Index(data, beginning); at >= 0 {
			return data[at:]
		}
	}
	remote.Fail("nothing points to its table of lines")
	return nil
}

// findInlineTrees tries the next fields of the module data, because releases differ in which has the address of those trees.
func (t *table) findInlineTrees(f *image, fields []byte) {
	const candidates = 32
	contents := map[*elf.Section][]byte{}
	for i := range uint64(candidates) {
		address := u64(fields, 8*i)
		for _, s := range f.Sections {
			isConstant := s.Type == elf.SHT_PROGBITS && (s.Flags == elf.SHF_ALLOC || strings.HasPrefix(s.Name, ".data.rel.ro"))
			if !isConstant || address < s.Addr || address >= s.Addr+s.Size {
				continue
			}
			if contents[s] == nil {
				contents[s] = f.contentOf(s)
			}
			t.inline = contents[s][address-s.Addr:]
			if t.hasValidInlineTrees() {
				return
			}
		}
	}
	t.inline = nil
}

// hasValidInlineTrees checks that the first inlined call of some functions points to the beginning of a name.
func (t *table) hasValidInlineTrees() bool {
	const enough = 100
	valid := 0
	for i := uint64(0); i < t.count && valid < enough; i++ {
		tree, has := t.function(i).inlineTree()
		if !has {
			continue
		}
		if tree+inlinedSize > uint64(len(t.inline)) {
			return false
		}
		name := u32(t.inline, tree+inlinedName)
		if name >= uint64(len(t.names)) || name > 0 && t.names[name-1] != 0 || u32(t.inline, tree+inlinedLine) == 0 {
			return false
		}
		valid++
	}
	return valid > 0
}

// function is a runtime._func.
type function struct {
	*table
	fields     []byte
	entry, end uint64
}

// The parts of runtime._func and runtime.inlinedCall.
const (
	funcName, funcFrameSizes, funcFiles, funcLines, funcTables, funcUnit, funcDataCount, funcSize = 4, 16, 20, 24, 28, 32, 43, 44

	inlineIndexTable, inlineTreeData = 2, 3

	inlinedName, inlinedParent, inlinedLine, inlinedSize = 4, 8, 12, 16
)

func (t *table) entryOf(i uint64) uint64 { return t.text + u32(t.functions, 8*i) }

func (t *table) function(i uint64) function {
	return function{t, t.functions[u32(t.functions, 8*i+4):], t.entryOf(i), t.entryOf(i + 1)}
}

func (t *table) functionAt(pc uint64) (_ function, found bool) {
	next := uint64(sort.Search(int(t.count)+1, func(i int) bool { return t.entryOf(uint64(i)) > pc }))
	if next == 0 || next > t.count {
		return function{}, false
	}
	return t.function(next - 1), true
}

func (t *table) functionNamed(name string) function {
	whole := []byte(name + "\x00")
	for i := range t.count {
		if f := t.function(i); bytes.HasPrefix(t.names[u32(f.fields, funcName):], whole) {
			return f
		}
	}
	remote.Fail("it has no function %s", name)
	return function{}
}

func (t *table) fileOf(name string) string {
	f := t.functionNamed(name)
	return f.file(f.entry)
}

func stringAt(b []byte, at uint64) string {
	text, _, _ := bytes.Cut(b[at:], []byte{0})
	return string(text)
}

// value looks up an address in the table at an offset. The table has pairs of differences, of the value and of the address.
func (f function) value(offset, pc uint64) int64 {
	if offset == 0 {
		return -1
	}
	value, at, pairs := int64(-1), f.entry, f.values[offset:]
	for at <= pc {
		change, n := binary.Varint(pairs)
		if n <= 0 || change == 0 && at != f.entry {
			return -1
		}
		length, m := binary.Uvarint(pairs[n:])
		value, at, pairs = value+change, at+length*f.quantum, pairs[n+m:]
	}
	return value
}

func (f function) file(pc uint64) string {
	index := f.value(u32(f.fields, funcFiles), pc)
	if index < 0 {
		return ""
	}
	offset := u32(f.units, 4*(u32(f.fields, funcUnit)+uint64(index)))
	if offset == math.MaxUint32 {
		return ""
	}
	return stringAt(f.files, offset)
}

func (f function) line(pc uint64) int { return int(f.value(u32(f.fields, funcLines), pc)) }

// frameSize leaves out the return address.
func (f function) frameSize(pc uint64) uint64 {
	return uint64(max(0, f.value(u32(f.fields, funcFrameSizes), pc)))
}

func (f function) inlineTree() (offset uint64, has bool) {
	if f.fields[funcDataCount] <= inlineTreeData {
		return 0, false
	}
	offset = u32(f.fields, funcSize+4*(u32(f.fields, funcTables)+inlineTreeData))
	return offset, offset != math.MaxUint32
}

// place is a line of a function.
type place struct {
	function, file string
	line           int
}

// places returns those of an instruction: in the functions that were inlined there, innermost first, and in this one.
func (f function) places(pc uint64) (all []place) {
	tree, has := f.inlineTree()
	for has && f.inline != nil && len(all) < remote.MaxFrames {
		index := f.value(u32(f.fields, funcSize+4*inlineIndexTable), pc)
		if index < 0 {
			break
		}
		inlined := f.inline[tree+inlinedSize*uint64(index):]
		all = append(all, place{stringAt(f.names, u32(inlined, inlinedName)), f.file(pc), f.line(pc)})
		pc = f.entry + u32(inlined, inlinedParent)
	}
	return append(all, place{stringAt(f.names, u32(f.fields, funcName)), f.file(pc), f.line(pc)})
}
