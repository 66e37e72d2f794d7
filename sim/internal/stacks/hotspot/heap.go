package hotspot

import (
	"encoding/binary"
	"unicode/utf16"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// heapLayout is how the JVM stores objects.
type heapLayout struct {
	narrowReferences, narrowClasses, compactHeaders bool
	references, classes                             compression
}

type compression struct{ base, shift uint64 }

func (c compression) expand(n uint64) uint64 {
	if n == 0 {
		return 0
	}
	return c.base + n<<c.shift
}

func (v *VM) layout() *heapLayout {
	if v.heap != nil {
		return v.heap
	}
	read := func(old, class, field string) compression {
		names := func(part string) []string { return []string{class + part, class + field + part, old + field + part} }
		return compression{v.pointer(static, names("._base")...), v.u32(static, names("._shift")...)}
	}
	v.heap = &heapLayout{
		narrowReferences: v.flag("UseCompressedOops"), narrowClasses: v.flag("UseCompressedClassPointers"), compactHeaders: v.flag("UseCompactObjectHeaders"),
		references: read("Universe", "CompressedOops", "._narrow_oop"), classes: read("Universe", "CompressedKlassPointers", "._narrow_klass"),
	}
	return v.heap
}

// ClassOf returns the class of an object, or 0 if there is no memory at that address.
func (v *VM) ClassOf(object uint64) uint64 {
	const classInHeader = 42 // the bits below it
	switch h := v.layout(); {
	case !v.IsMapped(object):
		return 0
	case h.compactHeaders:
		return h.classes.expand(v.U64(object) >> classInHeader)
	case h.narrowClasses:
		return h.classes.expand(v.U32(object + 8))
	}
	return v.U64(object + 8)
}

// Int returns a field of that type.
func (v *VM) Int(object uint64, name string) int32 {
	return int32(v.U32(object + v.offsetOf(v.ClassOf(object), name)))
}

// Object returns a field that refers to one.
func (v *VM) Object(object uint64, name string) uint64 { return v.field(object, name) }

// Enclosing returns the object that has made the receiver of a frame, if that is of an inner class. Otherwise it returns 0.
func (v *VM) Enclosing(f remote.Frame) uint64 {
	receiver, offset := v.Argument(f, 0), v.findField(f.Class, "this$0")
	if offset == 0 || v.ClassOf(receiver) != f.Class { // a collection does not update an argument that is no longer used
		return 0
	}
	return v.reference(receiver+offset, 0)
}

func (v *VM) field(object uint64, name string) uint64 {
	return v.reference(object+v.offsetOf(v.ClassOf(object), name), 0)
}

// reference returns one of those that are stored from an address on.
func (v *VM) reference(first, i uint64) uint64 {
	if h := v.layout(); h.narrowReferences {
		return h.references.expand(v.U32(first + 4*i))
	}
	return v.U64(first + 8*i)
}

// elements returns where those of an array begin, and their number. The class's layout helper has the size of the header.
func (v *VM) elements(array uint64) (first, length uint64) {
	h, lengthAt := v.layout(), uint64(16)
	if h.compactHeaders {
		lengthAt = 8
	} else if h.narrowClasses {
		lengthAt = 12
	}
	return array + v.u32(v.ClassOf(array), "Klass._layout_helper")>>16&0xff, v.U32(array + lengthAt)
}

// maxText is how many characters of a string are read.
const maxText = 300

// text returns the beginning of a String, or "" for null.
func (v *VM) text(s uint64) string {
	if s == 0 {
		return ""
	}
	first, length := v.elements(v.field(s, "value"))
	wide := v.version() == 8
	if !wide && v.U8(s+v.offsetOf(v.ClassOf(s), "coder")) != 0 {
		wide, length = true, length/2
	}
	units := make([]uint16, min(length, maxText))
	for i := range uint64(len(units)) {
		if wide {
			units[i] = binary.LittleEndian.Uint16(v.Bytes(first+2*i, 2))
		} else {
			units[i] = uint16(v.U8(first + i))
		}
	}
	return string(utf16.Decode(units))
}

// Collections returns how many garbage collections have begun, and whether one is under way.
func (v *VM) Collections() (count uint64, active bool) {
	heap := v.pointer(static, "Universe._collectedHeap")
	if heap == 0 {
		return 0, false
	}
	return v.u32(heap, "CollectedHeap._total_collections"), v.U8(heap+v.at("CollectedHeap._is_stw_gc_active", "CollectedHeap._is_gc_active")) != 0
}

// MovedTo returns where the latest collection has copied an object, or 0. The old copy says so until Java code runs again.
func (v *VM) MovedTo(object uint64) uint64 {
	const forwarded = 3
	if !v.IsMapped(object) || v.U64(object)&forwarded != forwarded {
		return 0
	}
	return v.U64(object) &^ 7
}
