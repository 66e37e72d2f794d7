package fs

import (
	"slices"
	"syscall"
	"time"
)

// Fault is a way in which a disk goes wrong.
type Fault uint8

// The faults. They do what those of disk/simdisk do.
const (
	Slow       Fault = iota // each sync takes longer
	FailSyncs               // each sync fails with EIO, and some of its data is never written
	FailWrites              // writing, allocating and creating fail with EIO; a write may leave a prefix
	Full                    // whatever needs more space fails with ENOSPC; a write may leave a prefix
)

type imposed struct {
	fault    Fault
	extra    time.Duration
	mattered *int
}

// Impose begins a fault. Extra is the delay of Slow. Mattered counts the calls that it affects.
func (d *Disk) Impose(f Fault, extra time.Duration, mattered *int) (lift func()) {
	this := &imposed{f, extra, mattered}
	d.setFaults(f, append(slices.Clone(d.faults), this))
	return func() {
		d.setFaults(f, slices.DeleteFunc(slices.Clone(d.faults), func(i *imposed) bool { return i == this }))
	}
}

// setFaults begins or ends a fault. Stores through mappings are first charged to the state in which they were made.
func (d *Disk) setFaults(changed Fault, all []*imposed) {
	if changed == Full {
		d.absorbAll()
	}
	d.faults = all
}

func (d *Disk) has(f Fault) bool {
	return slices.ContainsFunc(d.faults, func(i *imposed) bool { return i.fault == f })
}

// hit reports whether a fault is imposed, and counts that it has affected a call.
func (d *Disk) hit(f Fault) (extra time.Duration, on bool) {
	for _, i := range d.faults {
		if i.fault == f {
			*i.mattered++
			extra, on = extra+i.extra, true
		}
	}
	return extra, on
}

// fault returns the error of a call that a fault makes fail, or 0.
func (m *Mount) fault(f Fault) syscall.Errno {
	if _, on := m.disk.hit(f); !on {
		return 0
	}
	m.failures++
	if f == Full {
		return syscall.ENOSPC
	}
	return syscall.EIO
}

// allocate returns the error of a call that needs new space, or 0.
func (m *Mount) allocate() syscall.Errno {
	if errno := m.fault(FailWrites); errno != 0 {
		return errno
	}
	return m.fault(Full)
}

// Failed reports whether a fault has made a call of this incarnation fail, or has damaged what it reads.
// A server that stops after that does the right thing.
func (m *Mount) Failed() bool { return m.failures > 0 || m.rotted }
