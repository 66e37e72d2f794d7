package overlay

import (
	_ "embed"
	"slices"
)

// points decides where a fine policy may preempt a goroutine.
//
//go:embed points.go.txt
var points string

// fairness keeps a polling goroutine from starving the others.
//
//go:embed fairness.go.txt
var fairness string

const atomicPolls = `package atomic

import _ "unsafe" // for linkname

//go:linkname exactPoll runtime.exactPoll
func exactPoll()
`

// pointEdits call the functions of points.go.txt and fairness.go.txt.
var pointEdits = slices.Concat([]edit{
	once("runtime/chan.go", "\tchansend(c, elem, true, sys.GetCallerPC())\n}\n", "\texactPoint()\n\tchansend(c, elem, true, sys.GetCallerPC())\n}\n"),
	once("runtime/chan.go", "\tchanrecv(c, elem, true)\n}\n", "\texactPoint()\n\tchanrecv(c, elem, true)\n}\n"),
	once("runtime/chan.go", "\t_, received = chanrecv(c, elem, true)\n", "\texactPoint()\n\t_, received = chanrecv(c, elem, true)\n"),
	once("runtime/chan.go", "\treturn chansend(c, elem, false, sys.GetCallerPC())\n", "\texactPoint()\n\treturn chansend(c, elem, false, sys.GetCallerPC())\n"),
	once("runtime/chan.go", "\treturn chanrecv(c, elem, false)\n", "\texactPoint()\n\treturn chanrecv(c, elem, false)\n"),
	once("runtime/select.go", "(int, bool) {\n\tgp := getg()\n", "(int, bool) {\n\texactPoint()\n\tgp := getg()\n"),
	after("sync/mutex.go", "func (m *Mutex) Lock() {\n", "\texactLockPoint(m)\n"),
	after("sync/rwmutex.go", "func (rw *RWMutex) RLock() {\n", "\texactLockPoint(&rw.w)\n"),

	// Package-level mutexes.
	after("runtime/proc.go", "\tgcenable()\n", "\texactBeginInit()\n"),
	after("runtime/proc.go", "\tinittrace.active = false\n", "\texactEndInit()\n"),
	after("runtime/malloc.go", "func postMallocgcDebug(x unsafe.Pointer, elemsize uintptr, typ *_type) {\n", "\texactAllocated(x, typ)\n"),
	once("sync/once.go", "\to.m.Lock()\n", "\to.m.mu.Lock() // not a preemption point: a later run does not come here\n"),
	after("sync/once.go", "\t\tdefer o.done.Store(true)\n", "\t\tif exactBeginOnce(&o.m) {\n\t\t\tdefer exactEndInit()\n\t\t}\n"),

	after("sync/mutex.go", "func (m *Mutex) TryLock() bool {\n", "\texactPoll()\n"),
	after("sync/atomic/value.go", "func (v *Value) Load() (val any) {\n", "\texactPoll()\n"),
}, countPolls("Bool", "bool"), countPolls("Int32", "int32"), countPolls("Int64", "int64"), countPolls("Uint32", "uint32"), countPolls("Uint64", "uint64"))

// countPolls counts the reads of a type of sync/atomic. Pointer is left out, because how often a sync.Map reads one
// depends on the addresses in its keys. The package's functions cannot be counted: the compiler replaces their calls.
func countPolls(name, value string) []edit {
	const file = "sync/atomic/type.go"
	return []edit{
		after(file, "func (x *"+name+") Load() "+value+" {", " exactPoll();"),
		after(file, "func (x *"+name+") CompareAndSwap(old, new "+value+") (swapped bool) {", " exactPoll();"),
	}
}
