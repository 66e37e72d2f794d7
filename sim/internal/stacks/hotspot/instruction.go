package hotspot

import (
	"bytes"
	"encoding/binary"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Instruction is a hooked one.
type Instruction struct {
	Operation Operation
	Member
}

// Member is the field or the method that an instruction names.
type Member struct {
	Class, Name string
	// Own says that the instruction's class has it. Only then are the modifiers known: another class may not be loaded yet.
	Own       bool
	Modifiers uint64
}

// Modifiers, as in a class file.
const Final, Synchronized, Volatile = 0x10, 0x20, 0x40

// Code is the bytecode of a method.
type Code struct {
	history.Site // without a line

	method *method
	bytes  []byte
}

// CodeOf reads a method.
func (v *VM) CodeOf(address uint64) *Code {
	m := v.method(address)
	return &Code{Site: m.site, method: m, bytes: bytes.Clone(v.Bytes(m.code, m.size))}
}

// Has is false for an instruction of another method, which has taken the place of an unloaded one.
func (c *Code) Has(instruction uint64) bool { return instruction-c.method.code < c.method.size }

// Decode returns the instruction at an address.
func (v *VM) Decode(c *Code, address uint64) Instruction {
	code := c.bytes[address-c.method.code:]
	if op := v.operations[code[0]]; op == fused || op == 0 { // it may have been fused since it was read
		code = code[1:]
	}
	op := v.operations[code[0]]
	if op == EnterMonitor {
		return Instruction{Operation: op}
	}
	r := reference{pool: c.method.identity[1], index: uint64(binary.LittleEndian.Uint16(code[1:])), isMethod: op == Invoke}
	if _, known := v.members[r]; !known {
		v.members[r] = v.member(r, c.method.class)
	}
	return Instruction{op, v.members[r]}
}

// reference is the operand of an instruction. Linking has made it an index into the cache of the constant pool.
type reference struct {
	pool, index uint64
	isMethod    bool
}

func (v *VM) poolIndex(r reference) uint64 {
	const headerOfArray = 8
	cache := v.pointer(r.pool, "ConstantPool._cache")
	table, entry := "ConstantPoolCache._resolved_field_entries", "ResolvedFieldEntry"
	if r.isMethod {
		table, entry = "ConstantPoolCache._resolved_method_entries", "ResolvedMethodEntry"
	}
	if v.has(table) { // from 22 on
		return v.u16(v.pointer(cache, table)+headerOfArray+r.index*v.at(entry), entry+"._cpool_index")
	}
	return v.u16(cache+v.at("ConstantPoolCache")+r.index*v.at("ConstantPoolCacheEntry"), "ConstantPoolCacheEntry._indices")
}

func (v *VM) member(r reference, user uint64) Member {
	slot := func(index uint64) uint64 { return r.pool + v.at("ConstantPool") + 8*index }
	both := slot(v.poolIndex(r))
	class, nameAndType := slot(v.U16(both)), slot(v.U16(both+2))
	m := Member{Name: v.poolText(r.pool, v.U16(nameAndType))}
	switch {
	case v.has("ConstantPool._resolved_klasses"): // from 10 on
		m.Class = v.poolText(r.pool, v.U16(class+2))
	case v.U64(class)&1 != 0: // it is not resolved
		m.Class = v.symbol(v.U64(class) &^ 1)
	default:
		m.Class = v.ClassName(v.U64(class))
	}
	m.Class = strings.ReplaceAll(m.Class, "/", ".")
	if m.Class == v.ClassName(user) {
		m.Modifiers, m.Own = v.modifiers(user, m.Name, r.isMethod), true
	}
	return m
}

// declaration identifies a field, or the overloads of a method.
type declaration struct {
	name     string
	isMethod bool
}

// modifiers searches a class and its superclasses.
func (v *VM) modifiers(class uint64, name string, isMethod bool) uint64 {
	for ; class != 0; class = v.pointer(class, "Klass._super") {
		if modifiers, has := v.declarationsOf(class)[declaration{name, isMethod}]; has {
			return modifiers
		}
	}
	return 0
}

// declarationsOf returns the modifiers of the fields and of the synchronized methods.
func (v *VM) declarationsOf(class uint64) map[declaration]uint64 {
	if all := v.declarations[class]; all != nil {
		return all
	}
	all := map[declaration]uint64{}
	for _, f := range v.fieldsOf(class) {
		all[declaration{name: v.poolText(v.pointer(class, "InstanceKlass._constants"), f.name)}] = f.modifiers
	}
	for _, m := range v.methodsOf(class) {
		if v.u16(m, "Method._access_flags")&Synchronized != 0 {
			all[declaration{v.method(m).name, true}] = Synchronized
		}
	}
	v.declarations[class] = all
	return all
}
