package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/internal/guestfs"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// guestDisk is the disk of a guest's machine.
type guestDisk struct {
	*guestfs.Disk
	noise       *kernel.Stream
	powerLosses uint64
}

// AddGuestDisk gives the machine of a guest a disk with the world's latency. Its sectors have 512 bytes
// whatever the world's have: real programs rely on that much being atomic.
func (w *World) AddGuestDisk(m *Machine, syncCommitsName bool) *guestfs.Disk {
	c := w.cfg.Disk
	d := guestfs.New(guestfs.Config{MinSync: c.Sync.Min, MaxSync: c.Sync.Max, SyncCommitsName: syncCommitsName})
	m.guestDisk = &guestDisk{Disk: d, noise: w.Kernel.Stream("crash " + m.Host.Name())}
	return d
}

// powerOff returns how much was lost. A nil disk loses nothing.
func (d *guestDisk) powerOff() (lost int) {
	if d == nil {
		return 0
	}
	d.powerLosses++
	return d.PowerOff(d.noise.Key().Int(d.powerLosses))
}

// eachDisk imposes a fault on the disk of each target: by builtIn on that of a built-in server.
func eachDisk(f guestfs.Fault, builtIn func(*Process, order) (func(), bool)) imposer {
	return eachTenant(func(m *Machine, o order) (func(), bool) {
		switch {
		case m.process != nil:
			return builtIn(m.process, o)
		case m.guestDisk == nil || m.guestServer == nil:
			return nil, false
		}
		repair := m.guestDisk.Impose(f, time.Duration(o.Extra), o.mattered)
		return func() {
			repair()
			if f != guestfs.Slow && m.guestServer.givenUp { // it has used up its restarts on the broken disk
				m.tenant.Start()
			}
		}, true
	})
}
