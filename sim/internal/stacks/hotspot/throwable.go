package hotspot

import "github.com/zoobreak/zoobreak/sim/internal/stacks/remote"

// Throwable is an exception in the heap.
type Throwable struct {
	Class, Message string
	Stack          []remote.Frame // where it was made
	// IsUnconditional says that the method which has made it consists of one statement, which throws it.
	IsUnconditional bool
}

// Throwable reads one.
func (v *VM) Throwable(object uint64) Throwable {
	t := Throwable{Class: v.ClassName(v.ClassOf(object)), Message: v.text(v.field(object, "detailMessage"))}
	for chunk := v.field(object, "backtrace"); chunk != 0 && len(t.Stack) < remote.MaxFrames; chunk = v.nextChunk(chunk) {
		for _, c := range v.callsOfChunk(chunk) {
			if t.Stack == nil {
				t.IsUnconditional = v.onlyThrows(c)
			}
			t.Stack = append(t.Stack, v.frame(c.method, c.bytecode, 0))
		}
	}
	return t
}

// call is a frame of a backtrace.
type call struct {
	method   *method
	bytecode uint64
}

// onlyThrows reports whether a call of a constructor belongs to a throw statement that is all of its method.
func (v *VM) onlyThrows(c call) bool {
	const opNew, opThrow, callSize = 0xbb, 0xbf, 3
	m := c.method
	if c.bytecode+callSize+1 != m.size {
		return false
	}
	line := v.line(m, c.bytecode)
	return v.U8(m.code) == opNew && v.U8(m.code+m.size-1) == opThrow && line != 0 && line == v.line(m, 0)
}

// A backtrace is a list of arrays. Each begins with three arrays: the numbers of methods, their bytecodes, and their Class objects.
func (v *VM) callsOfChunk(chunk uint64) (all []call) {
	parts, _ := v.elements(chunk)
	numbers, length := v.elements(v.reference(parts, 0))
	bytecodes, _ := v.elements(v.reference(parts, 1))
	mirrors, _ := v.elements(v.reference(parts, 2))
	for i := uint64(0); i < length && v.reference(mirrors, i) != 0; i++ {
		class := v.U64(v.reference(mirrors, i) + v.u32(static, "java_lang_Class._klass_offset"))
		for _, m := range v.methodsOf(class) {
			if v.u16(v.pointer(m, "Method._constMethod"), "ConstMethod._method_idnum") == v.U16(numbers+2*i) {
				all = append(all, call{v.method(m), v.U32(bytecodes+4*i) >> 16})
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
