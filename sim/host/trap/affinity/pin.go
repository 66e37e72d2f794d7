//go:build linux && (amd64 || arm64)

package affinity

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// mask is a set of processors. Pinning only saves time, so errors are ignored, such as those of a machine that has more.
type mask [16]uint64

func maskOf(tid int) (m mask, ok bool) {
	_, _, errno := syscall.RawSyscall(syscall.SYS_SCHED_GETAFFINITY, uintptr(tid), unsafe.Sizeof(m), uintptr(unsafe.Pointer(&m)))
	return m, errno == 0
}

func (m *mask) applyTo(tid int) {
	syscall.RawSyscall(syscall.SYS_SCHED_SETAFFINITY, uintptr(tid), unsafe.Sizeof(*m), uintptr(unsafe.Pointer(m)))
}

// applyToFamily covers all threads of a process, because a goroutine may run on any, and those of its descendants, because a
// checker of properties takes turns with the worker too. New threads and processes inherit the mask.
func (m *mask) applyToFamily(pid string) {
	tasks := "/proc/" + pid + "/task/"
	threads, _ := os.ReadDir(tasks)
	for _, t := range threads {
		if tid, err := strconv.Atoi(t.Name()); err == nil {
			m.applyTo(tid)
		}
		children, _ := os.ReadFile(tasks + t.Name() + "/children")
		for child := range strings.FieldsSeq(string(children)) {
			m.applyToFamily(child)
		}
	}
}

// Share gives the caller's affinity to a thread that may have an earlier one, because not every kernel lists a process's children.
func Share(tid int) {
	if m, ok := maskOf(0); ok {
		m.applyTo(tid)
	}
}

// Pin is the state of this process. The zero value is not pinned.
type Pin struct {
	allowed *mask // from before it was pinned; nil if it is not
}

// Measure begins a run, and returns the function to call when its processes have been reaped. After a run that had a processor to
// itself, this process stays where it is. After any other the kernel may move it again, so a competitor slows down one run only.
func (p *Pin) Measure() (end func()) {
	began, before := time.Now(), processorTime()
	return func() { p.decide(processorTime()-before, time.Since(began)) }
}

func (p *Pin) decide(used, elapsed time.Duration) {
	if alone := used >= elapsed*4/5; !alone {
		p.Release()
	} else if p.allowed == nil {
		p.stay()
	}
}

func (p *Pin) stay() {
	if here, allowed, ok := whereabouts(); ok {
		here.applyToFamily("self")
		p.allowed = &allowed
	}
}

// whereabouts returns the processor on which this thread runs, and those on which it may.
func whereabouts() (here, allowed mask, ok bool) {
	var cpu uint32
	_, _, errno := syscall.RawSyscall(abi.SysGetcpu, uintptr(unsafe.Pointer(&cpu)), 0, 0)
	if allowed, ok = maskOf(0); !ok || errno != 0 {
		return here, allowed, false
	}
	here[cpu/64] = 1 << (cpu % 64)
	return here, allowed, true
}

// StayHere keeps the caller, and the threads that it starts, on its present processor until it calls release.
func StayHere() (release func()) {
	runtime.LockOSThread()
	here, allowed, ok := whereabouts()
	if !ok || here == allowed {
		return runtime.UnlockOSThread
	}
	here.applyTo(0)
	return func() {
		allowed.applyTo(0)
		runtime.UnlockOSThread()
	}
}

// Release gives this process all its processors back.
func (p *Pin) Release() {
	if p.allowed != nil {
		p.allowed.applyToFamily("self")
		p.allowed = nil
	}
}

// processorTime is that of this process and of the children that it has reaped.
func processorTime() (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		syscall.Getrusage(who, &u)
		total += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return total
}

// Allowed returns the processors on which this thread may run.
func Allowed() (all []int) {
	m, _ := maskOf(0)
	for cpu := range 64 * len(m) {
		if m[cpu/64]>>(cpu%64)&1 != 0 {
			all = append(all, cpu)
		}
	}
	return all
}

// Move confines a thread of any process to one processor.
func Move(tid, cpu int) {
	var m mask
	m[cpu/64] = 1 << (cpu % 64)
	m.applyTo(tid)
}
