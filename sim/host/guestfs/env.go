package guestfs

import (
	"strconv"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Root is the directory at which a guest finds its disk. Each machine sees its own disk there.
const Root = "/simdisk"

// RootOf returns another name of Root, for one process. Libraries keep package-level tables by path, such as Pebble's of
// locked files, and all guests share those. Every such name works in every process, so a stored path stays valid.
func RootOf(process int) string { return Root + "-" + strconv.Itoa(process) }

// Env is what a Session needs from the simulator. It is called on the goroutine that makes the system call.
type Env interface {
	Now() time.Time
	Elapsed() clock.Instant
	Noise() rng.Key
	Caller() fs.Caller
	// Refused reports an attempt to change a file that is not simulated.
	Refused()
	// SyncedTemp reports a sync of a file in /tmp, by which the program expects more than it gets.
	SyncedTemp()

	// The rest may block. No lock is held meanwhile.

	Sleep(time.Duration)
	// BeforeChange is called before each system call that changes or syncs the disk.
	BeforeChange()
	// AfterRename is called when a file on the disk has been renamed or deleted.
	AfterRename()
	// AwaitSync returns when a sync has taken its time.
	AwaitSync(*fs.Sync)
	// BusError ends the process as SIGBUS does.
	BusError()
}

// Call is a system call.
type Call interface {
	Trap() uintptr
	Int(i int) int
	// Pointer may point into the caller's stack, so it must never be stored in the heap.
	Pointer(i int) unsafe.Pointer
}
