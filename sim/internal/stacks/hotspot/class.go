package hotspot

import (
	"math/bits"
	"strings"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// ClassName returns a name such as "java.util.Map$Entry".
func (v *VM) ClassName(class uint64) string {
	return strings.ReplaceAll(v.symbol(v.pointer(class, "Klass._name")), "/", ".")
}

// objectClass returns the class Object, or 0 while the JVM starts.
func (v *VM) objectClass() uint64 {
	if v.object == 0 {
		v.object = v.pointer(static, "vmClasses._klasses[static_cast<int>(vmClassID::Object_klass_knum)]",
			"SystemDictionary._well_known_klasses[SystemDictionary::Object_klass_knum]")
	}
	return v.object
}

// IsStarting reports whether the JVM has yet to load any class.
func (v *VM) IsStarting() bool { return v.objectClass() == 0 }

// NewClasses returns the classes that extend Object, and that have been loaded since the last call.
func (v *VM) NewClasses() (all []uint64) {
	if v.objectClass() == 0 {
		return nil
	}
	// The latest class is the first of the list.
	for c := v.pointer(v.object, "Klass._subklass"); c != 0 && !v.classes[c]; c = v.pointer(c, "Klass._next_sibling") {
		all, v.classes[c] = append(all, c), true
	}
	return all
}

// Subclasses returns the loaded classes that directly extend one.
func (v *VM) Subclasses(class uint64) (all []uint64) {
	for c := v.pointer(class, "Klass._subklass"); c != 0; c = v.pointer(c, "Klass._next_sibling") {
		all = append(all, c)
	}
	return all
}

type fieldKey struct {
	class uint64
	name  string
}

// offsetOf returns that of a field which the objects of a class must have.
func (v *VM) offsetOf(class uint64, name string) uint64 {
	offset := v.findField(class, name)
	if offset == 0 {
		remote.Fail("the class %s has no field %s", v.ClassName(class), name)
	}
	return offset
}

// findField returns an offset, or 0. Of two fields with one name it takes the superclass's.
func (v *VM) findField(class uint64, name string) uint64 {
	offset, known := v.offsets[fieldKey{class, name}]
	for c := class; !known && c != 0; c = v.pointer(c, "Klass._super") {
		for _, f := range v.fieldsOf(c) {
			if v.poolText(v.pointer(c, "InstanceKlass._constants"), f.name) == name {
				offset = f.offset
			}
		}
	}
	v.offsets[fieldKey{class, name}] = offset
	return offset
}

// field has the index of its name in the constant pool.
type field struct{ name, offset, modifiers uint64 }

// fieldsOf returns those that the source of a class declares.
func (v *VM) fieldsOf(class uint64) (all []field) {
	const lengthOfArray = 4
	if v.has("InstanceKlass._fields") { // up to 20, six numbers for each
		table := v.pointer(class, "InstanceKlass._fields") + lengthOfArray
		for i := range v.u16(class, "InstanceKlass._java_fields_count") {
			all = append(all, field{v.U16(table + 12*i + 2), v.U32(table+12*i+8) >> 2, v.U16(table + 12*i)})
		}
		return all
	}
	const optionalParts = 0b10101 // the flags for an initial value, a generic signature and a contention group
	s := stream{v, v.pointer(class, "InstanceKlass._fieldinfo_stream") + lengthOfArray}
	declared, _ := s.unsigned(), s.unsigned()
	for range declared {
		name, _, offset, modifiers, flags := s.unsigned(), s.unsigned(), s.unsigned(), s.unsigned(), s.unsigned()
		for range bits.OnesCount64(flags & optionalParts) {
			s.unsigned()
		}
		all = append(all, field{name, offset, modifiers})
	}
	return all
}
