package guestfs

import (
	"slices"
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
	d.faults = append(d.faults, this)
	return func() { d.faults = slices.DeleteFunc(d.faults, func(i *imposed) bool { return i == this }) }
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
