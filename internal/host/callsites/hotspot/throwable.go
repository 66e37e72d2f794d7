package hotspot

import "github.com/zoobreak/zoobreak/internal/host/callsites/remote"

// Throwable is an exception in the heap.
type Throwable struct {
	Class, Message string
	Stack          []remote.Frame // where it was made
}

// Throwable reads one.
func (v *VM) Throwable(object uint64) Throwable {
	t := Throwable{Class: v.ClassName(v.ClassOf(object)), Message: v.text(v.field(object, "detailMessage"))}
	for chunk := v.field(object, "backtrace"); chunk != 0 && len(t.Stack) < remote.MaxFrames; chunk = v.nextChunk(chunk) {
		t.Stack = append(t.Stack, v.framesOfChunk(chunk)...)
	}
	return t
}

// A backtrace is a list of arrays. Each begins with three arrays: the numbers of methods, their bytecodes, and their Class objects.
func (v *VM) framesOfChunk(chunk uint64) (all []remote.Frame) {
	parts, _ := v.elements(chunk)
	numbers, length := v.elements(v.reference(parts, 0))
	bytecodes, _ := v.elements(v.reference(parts, 1))
	mirrors, _ := v.elements(v.reference(parts, 2))
	for i := uint64(0); i < length && v.reference(mirrors, i) != 0; i++ {
		class := v.U64(v.reference(mirrors, i) + v.u32(static, "java_lang_Class._klass_offset"))
		for _, m := range v.methodsOf(class) {
			if v.u16(v.pointer(m, "Method._constMethod"), "ConstMethod._method_idnum") == v.U16(numbers+2*i) {
				all = append(all, v.frame(v.method(m), v.U32(bytecodes+4*i)>>16, 0))
			}
		}
	}
	return all
}

// nextChunk goes by the class, because the place of the link differs between versions.
func (v *VM) nextChunk(chunk uint64) uint64 {
	parts, length := v.elements(chunk)
	for i := uint64(3); i < length; i++ {
		if next := v.reference(parts, i); next != 0 && next != chunk && v.ClassOf(next) == v.ClassOf(chunk) {
			return next
		}
	}
	return 0
}
