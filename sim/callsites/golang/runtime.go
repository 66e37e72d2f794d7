package golang

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// runtimeLayout says where the runtime keeps its goroutines.
type runtimeLayout struct {
	all, variables uint64 // the addresses of the slices runtime.allgs and runtime.envs

	// The offsets of fields in runtime.g, and of the thread's id in runtime.m.
	id, status, stackTop, sp, pc, link, syscallSP, syscallPC, thread, threadID uint64
}

func readRuntime(t *table, m *remote.Memory) runtimeLayout {
	g := goroutineType(t, m)
	saved := g.field("sched")
	return runtimeLayout{
		all: sliceSetBy(t, m, "runtime.allgadd"), variables: sliceSetBy(t, m, "runtime.goenvs_unix"),
		id: g.field("goid").offset, status: g.field("atomicstatus").offset, stackTop: g.field("stack").field("hi").offset,
		sp: saved.field("sp").offset, pc: saved.field("pc").offset, link: saved.field("lr").offset,
		syscallSP: g.field("syscallsp").offset, syscallPC: g.field("syscallpc").offset,
		thread: g.field("m").offset, threadID: g.field("m").target().field("procid").offset,
	}
}

// sliceSetBy finds the only variable of which a function uses three words in a row.
func sliceSetBy(t *table, m *remote.Memory, function string) uint64 {
	used := references(t.functionNamed(function), m)
	for _, a := range used {
		if slices.Contains(used, a+8) && slices.Contains(used, a+16) {
			return a
		}
	}
	remote.Fail("the list of %s was not found", function)
	return 0
}

// goroutineType finds runtime.g in the function that allocates one.
func goroutineType(t *table, m *remote.Memory) typed {
	for _, a := range references(t.functionNamed("runtime.malg"), m) {
		candidate := typed{m: m, of: a}
		if _, has := candidate.lookUp("goid"); has {
			return candidate
		}
	}
	remote.Fail("the type of its goroutines was not found")
	return typed{}
}

// typed is a value at an offset in its outermost struct.
type typed struct {
	m          *remote.Memory
	of, offset uint64 // of is the address of its abi.Type
}

// The parts of abi.Type, and of those for pointers and structs.
const (
	typeKind, kindMask, structKind = 23, 0x1f, 25

	pointerTarget, structFields = 48, 56

	fieldName, fieldType, fieldOffset, fieldSize = 0, 8, 16, 24
)

func (v typed) target() typed { return typed{m: v.m, of: v.m.U64(v.of + pointerTarget)} }

func (v typed) field(name string) typed {
	f, has := v.lookUp(name)
	if !has {
		remote.Fail("its runtime has no field %s", name)
	}
	return f
}

func (v typed) lookUp(name string) (_ typed, has bool) {
	m := v.m
	if !m.IsMapped(v.of) || m.U8(v.of+typeKind)&kindMask != structKind {
		return typed{}, false
	}
	first, count := m.U64(v.of+structFields), m.U64(v.of+structFields+8)
	for f := first; f < first+count*fieldSize; f += fieldSize {
		// A short name has one byte of flags, and one for its length.
		if text := m.U64(f + fieldName); string(m.Bytes(text+2, m.U8(text+1))) == name {
			return typed{m, m.U64(f + fieldType), v.offset + m.U64(f+fieldOffset)}, true
		}
	}
	return typed{}, false
}
