//go:build linux && (amd64 || arm64)

package child

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// threadIDs tells on which thread of this process a locked goroutine runs. Asking the kernel at each trap costs over 1 % of a run,
// so it reads the id that Go's runtime keeps. The zero value is ready for use.
type threadIDs struct {
	place int // of the id in arch.RuntimeThread; 0 or less if it is not known
}

// ask returns the kernel's answer, and looks for that in the record, whose layout differs between versions of Go.
func (ids *threadIDs) ask() int32 {
	tid := syscall.Gettid()
	ids.place = slices.Index(arch.RuntimeThread()[:], uint64(tid))
	return int32(tid)
}

func (ids *threadIDs) current() int32 {
	if ids.place <= 0 {
		return int32(syscall.Gettid())
	}
	return int32(arch.RuntimeThread()[ids.place])
}
