package sim

import (
	"time"

	guestcpu "github.com/zoobreak/zoobreak/sim/host/machine/cpu"
)

// cpuOf returns the processor of a guest, or nil if it cannot be slowed.
func cpuOf(g Guest) *guestcpu.Core {
	if slowable, ok := g.(guestcpu.User); ok {
		return slowable.CPU()
	}
	return nil
}

// slowDown imposes slowcpu. The machine is slow, so the fault outlasts a restart of its process.
func (m *Machine) slowDown(o order) (lift func(), ok bool) {
	switch {
	case m.process != nil:
		return m.process.slowCPUFor(o)
	case m.guestCPU != nil:
		return m.guestCPU.SlowDown(time.Duration(o.Extra), o.mattered), true
	}
	return nil, false
}
