package hotspot

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// VM is one JVM.
type VM struct {
	*remote.Memory
	Archive *Archive
	// fields has an offset, or the address of a static field, for each "Type._field", and a size for each "Type".
	fields map[string]uint64

	threads map[int]uint64 // the JavaThreads that were last listed, by id
	methods map[uint64]*method
	classes map[uint64]bool // the direct subclasses of Object that NewClasses has returned
	object  uint64          // the class Object, once it is known
	heap    *heapLayout     // nil until it is needed, because the JVM chooses it while it starts
	offsets map[fieldKey]uint64

	operations   [256]Operation // by bytecode, once it is hooked
	members      map[reference]Member
	declarations map[uint64]map[declaration]uint64 // by class
}

// Attach returns nil if the process has not loaded HotSpot. Maps is the content of its /proc/PID/maps.
func Attach(m *remote.Memory, maps string) *VM {
	library := remote.FindLibrary(maps, "libjvm.so", "gHotSpotVMStructs")
	if library == nil {
		return nil
	}
	v := &VM{
		Memory: m, fields: map[string]uint64{}, methods: map[uint64]*method{}, classes: map[uint64]bool{}, offsets: map[fieldKey]uint64{},
		members: map[reference]Member{}, declarations: map[uint64]map[declaration]uint64{}, Archive: archiveIn(maps),
	}
	v.readTables(func(name string) uint64 { return m.U64(library.Symbols["gHotSpotVM"+name]) })
	return v
}

func (v *VM) readTables(global func(name string) uint64) {
	column := func(name string) uint64 { return global("StructEntry" + name + "Offset") }
	owner, field, isStatic, offset, address := column("TypeName"), column("FieldName"), column("IsStatic"), column("Offset"), column("Address")
	for row, stride := global("Structs"), global("StructEntryArrayStride"); v.U64(row+owner) != 0; row += stride {
		value := offset
		if v.U32(row+isStatic) != 0 {
			value = address
		}
		v.fields[v.CString(v.U64(row+owner))+"."+v.CString(v.U64(row+field))] = v.U64(row + value)
	}
	name, size := global("TypeEntryTypeNameOffset"), global("TypeEntrySizeOffset")
	for row := global("Types"); v.U64(row+name) != 0; row += global("TypeEntryArrayStride") {
		v.fields[v.CString(v.U64(row+name))] = v.U64(row + size)
	}
}

func (v *VM) has(name string) bool {
	_, has := v.fields[name]
	return has
}

// at returns the entry of fields for the first of the names that this version has.
func (v *VM) at(names ...string) uint64 {
	for _, name := range names {
		if value, has := v.fields[name]; has {
			return value
		}
	}
	remote.Fail("this version of the JVM does not describe %s", names[0])
	return 0
}

// static stands for the structure of a static field.
const static = 0

func (v *VM) pointer(structure uint64, names ...string) uint64 {
	return v.U64(structure + v.at(names...))
}
func (v *VM) u32(structure uint64, names ...string) uint64 { return v.U32(structure + v.at(names...)) }
func (v *VM) u16(structure uint64, names ...string) uint64 { return v.U16(structure + v.at(names...)) }

// version is valid once Java code has run. JDK 8 has the version of HotSpot in that field.
func (v *VM) version() uint64 {
	if !v.has("CodeCache._heaps") {
		return 8
	}
	return v.u32(static, "Abstract_VM_Version._vm_major_version")
}

// flag returns the value of a boolean option, or false if this version lacks it.
func (v *VM) flag(name string) bool {
	table, size := v.pointer(static, "JVMFlag.flags", "Flag.flags"), v.at("JVMFlag", "Flag")
	for i := range v.pointer(static, "JVMFlag.numFlags", "Flag.numFlags") {
		if flag := table + i*size; v.CString(v.pointer(flag, "JVMFlag._name", "Flag._name")) == name {
			return v.U8(v.pointer(flag, "JVMFlag._addr", "Flag._addr")) != 0
		}
	}
	return false
}

// javaThread returns 0 for a thread of the JVM's own, and for one that has yet to register.
func (v *VM) javaThread(id int) uint64 {
	if v.threads[id] != 0 && v.isListed(v.threads[id]) && v.idOf(v.threads[id]) == id {
		return v.threads[id]
	}
	v.threads = map[int]uint64{}
	for _, thread := range v.javaThreads() {
		v.threads[v.idOf(thread)] = thread
	}
	return v.threads[id]
}

// ThreadName returns the name that Java has for a thread, or "".
func (v *VM) ThreadName(id int) string {
	thread := v.javaThread(id)
	if thread == 0 {
		return ""
	}
	object := v.pointer(thread, "JavaThread._threadObj")
	if object != 0 && v.version() >= 16 { // a handle
		object = v.U64(object)
	}
	if object == 0 {
		return ""
	}
	return v.text(v.field(object, "name"))
}

// isListed is false for a thread that is exiting, and whose structure may have been freed.
func (v *VM) isListed(thread uint64) bool { return slices.Contains(v.javaThreads(), thread) }

func (v *VM) idOf(thread uint64) int {
	if os := v.pointer(thread, "JavaThread._osthread", "Thread._osthread"); os != 0 {
		return int(v.u32(os, "OSThread._thread_id"))
	}
	return 0
}

func (v *VM) javaThreads() (all []uint64) {
	if !v.has("ThreadsList._threads") {
		for thread := v.pointer(static, "Threads._thread_list"); thread != 0; thread = v.pointer(thread, "JavaThread._next") {
			all = append(all, thread)
		}
	} else if list := v.pointer(static, "ThreadsSMRSupport._java_thread_list"); list != 0 {
		array := v.pointer(list, "ThreadsList._threads")
		for i := range v.u32(list, "ThreadsList._length") {
			all = append(all, v.U64(array+8*i))
		}
	}
	return all
}

// stream decodes HotSpot's numbers of variable length.
type stream struct {
	vm      *VM
	address uint64
}

func (s *stream) byte() uint64 {
	s.address++
	return s.vm.U8(s.address - 1)
}

func (s *stream) unsigned() (n uint64) {
	const lastByteBelow, bitsPerByte, maxLength = 192, 6, 5
	var excluded uint64
	if s.vm.version() >= 20 { // no byte is 0
		excluded = 1
	}
	for i := range maxLength {
		b := s.byte()
		n += (b - excluded) << (bitsPerByte * i)
		if b < lastByteBelow {
			break
		}
	}
	return n
}

func (s *stream) signed() int {
	n := s.unsigned()
	return int(n>>1) ^ -int(n&1)
}
