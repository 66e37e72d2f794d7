//go:build linux && amd64

package child

import (
	"slices"
	"syscall"
)

// threadIDs tells on which thread of this process a locked goroutine runs. Asking the kernel at each trap costs over 1 % of a run,
// so it reads the id that Go's runtime keeps. The zero value is ready for use.
type threadIDs struct {
	place int // of the id in runtimeThread; 0 or less if it is not known
}

// runtimeThread returns the first words of the runtime's record of the current thread. The very first is a pointer.
func runtimeThread() *[16]uint64

// ask returns the kernel's answer, and looks for that in the record, whose layout differs between versions of Go.
func (ids *threadIDs) ask() int32 {
	tid := syscall.Gettid()
	ids.place = slices.Index(runtimeThread()[:], uint64(tid))
	return int32(tid)
}

func (ids *threadIDs) current() int32 {
	if ids.place <= 0 {
		return int32(syscall.Gettid())
	}
	return int32(runtimeThread()[ids.place])
}
