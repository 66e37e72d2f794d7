package hotspot

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// method is what does not change of a Method.
type method struct {
	site       history.Site // without a line
	name       string
	class      uint64
	identity   [2]uint64 // tells it from an unloaded one at the same address
	code, size uint64    // of its bytecode, which the table of lines follows
	arguments  int       // in slots; 0 if it is static
	hasLines   bool
	lines      map[uint64]int // by the index of a bytecode
}

// noBytecode is the index of a frame that has no line.
const noBytecode = ^uint64(0)

func (v *VM) method(address uint64) *method {
	if v.Archive.Has(address) {
		return v.archivedMethod(address)
	}
	return v.readMethod(address)
}

func (v *VM) readMethod(address uint64) *method {
	const isStatic, hasLineTable = 8, 1
	constant := v.pointer(address, "Method._constMethod")
	pool := v.pointer(constant, "ConstMethod._constants")
	if m := v.methods[address]; m != nil && m.identity == [2]uint64{constant, pool} {
		return m
	}
	m := &method{
		name: v.poolText(pool, v.u16(constant, "ConstMethod._name_index")), identity: [2]uint64{constant, pool},
		code: constant + v.at("ConstMethod"), size: v.u16(constant, "ConstMethod._code_size"), lines: map[uint64]int{},
		hasLines: v.u16(constant, "ConstMethod._flags", "ConstMethod._flags._flags")&hasLineTable != 0,
	}
	if v.u16(address, "Method._access_flags")&isStatic == 0 {
		m.arguments = int(v.u16(constant, "ConstMethod._size_of_parameters"))
	}
	m.class = v.pointer(pool, "ConstantPool._pool_holder")
	m.site = frames.Java(v.ClassName(m.class)+"."+m.name, v.sourceFile(m.class, pool), 0)
	v.methods[address] = m
	return m
}

func (v *VM) sourceFile(class, pool uint64) string {
	if v.has("ConstantPool._source_file_name_index") {
		return v.poolText(pool, v.u16(pool, "ConstantPool._source_file_name_index"))
	}
	return v.poolText(pool, v.u16(class, "InstanceKlass._source_file_name_index"))
}

// poolText returns a name from a constant pool.
func (v *VM) poolText(pool, index uint64) string {
	if index == 0 {
		return ""
	}
	return v.symbol(v.U64(pool + v.at("ConstantPool") + 8*index))
}

func (v *VM) symbol(s uint64) string {
	return strings.ToValidUTF8(string(v.Bytes(s+v.at("Symbol._body"), v.u16(s, "Symbol._length"))), "?")
}

// methodsOf returns the addresses of the methods that a class declares.
func (v *VM) methodsOf(class uint64) (all []uint64) {
	array := v.pointer(class, "InstanceKlass._methods")
	for i := range v.U32(array) {
		all = append(all, v.U64(array+8+8*i))
	}
	return all
}

func (v *VM) frame(m *method, bytecode, locals uint64) remote.Frame {
	if _, known := m.lines[bytecode]; !known {
		m.lines[bytecode] = v.line(m, bytecode)
	}
	f := remote.Frame{Site: m.site, Variables: locals, Slots: m.arguments, Class: m.class}
	f.Line = m.lines[bytecode]
	return f
}

// line decodes the table of lines, whose entries are differences from the previous one, and need not be sorted.
func (v *VM) line(m *method, bytecode uint64) (line int) {
	const end, longEntry = 0, 0xff
	if !m.hasLines || bytecode >= m.size {
		return 0
	}
	s := stream{v, m.code + m.size}
	start, number, best := 0, 0, -1
	for b := s.byte(); b != end; b = s.byte() {
		if b == longEntry {
			start += s.signed()
			number += s.signed()
		} else {
			start, number = start+int(b>>3), number+int(b&7)
		}
		if best < start && start <= int(bytecode) {
			best, line = start, number
		}
	}
	return line
}
