package guestfs

import (
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/rng"
)

// Env is what a Session needs from the simulator. It is called on the goroutine that makes the system
// call. Sleep and the Before functions may block; no lock is held meanwhile.
type Env interface {
	Now() time.Time
	Sleep(time.Duration)
	Noise() rng.Key
	// BeforeChange is called before each system call that changes or syncs the disk.
	BeforeChange()
	// BeforeSync is called when a sync begins that has something to write.
	BeforeSync()
	// Refused reports an attempt to change a file outside Root.
	Refused()
}

// Call is a system call.
type Call interface {
	Trap() uintptr
	Int(i int) int
	// Pointer may point into the caller's stack, so it must never be stored in the heap.
	Pointer(i int) unsafe.Pointer
}
