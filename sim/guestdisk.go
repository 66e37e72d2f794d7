package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// guestDisk is the disk of a guest's machine.
type guestDisk struct {
	*fs.Disk
	machine     *Machine
	world       *World
	actor       kernel.Actor
	noise       *kernel.Stream
	powerLosses uint64
}

// AddGuestDisk gives the machine of a guest a disk with the world's latency. Its sectors have 512 bytes
// whatever the world's have: real programs rely on that much being atomic.
func (w *World) AddGuestDisk(m *Machine, syncCommitsName bool) *fs.Disk {
	c := w.cfg.Disk
	noise := w.Kernel.Stream("crash " + m.Host.Name())
	config := fs.Config{Mode: fs.Strict, MinSync: c.Sync.Min, MaxSync: c.Sync.Max, Key: noise.Key().Of("directory order")}
	if syncCommitsName {
		config.Mode = fs.Ext4
	}
	d := &guestDisk{Disk: fs.New(config), machine: m, world: w, noise: noise}
	d.actor = w.Kernel.Register("writeback on "+m.Host.Name(), d)
	d.scheduleWriteback()
	m.guestDisk = d
	return d.Disk
}

func (d *guestDisk) scheduleWriteback() {
	d.world.Kernel.At(d.world.Kernel.Now().Add(fs.TickInterval), d.actor, 0, 0)
}

// Fire implements kernel.Handler: it is time for writeback.
func (d *guestDisk) Fire(int32, uint64) {
	d.Tick()
	d.scheduleWriteback()
}

// Describe implements kernel.Describer.
func (d *guestDisk) Describe(int32, uint64) string { return "old unsynced data is written back" }

// powerOff records what was lost, and returns how much. A nil disk loses nothing.
func (d *guestDisk) powerOff() (lost int) {
	if d == nil {
		return 0
	}
	d.powerLosses++
	loss := d.PowerOffAt(d.world.Kernel.Now(), d.world.diskImage(d.noise.Key().Int(d.powerLosses)))
	if listed := min(len(loss.Undone), history.MaxLosses); listed > 0 {
		detail := &history.Disk{Lost: loss.Undone[:listed], More: len(loss.Undone) - listed}
		d.world.fact(d.machine.serverID, history.Fact{Kind: history.UnsyncedLost, Client: d.client(), Disk: detail})
	}
	return loss.Amount
}

// client returns the number that the guest on the disk's machine has in the history.
func (d *guestDisk) client() int { return d.world.processOn(d.machine) }

// DiskEvents returns the requests that the disks of guests have kept, in the order of time.
func (w *World) DiskEvents() (all []history.DiskEvent) {
	for _, m := range slices.Concat(w.serverHosts, w.clients) {
		if m.guestDisk == nil {
			continue
		}
		for _, e := range m.guestDisk.Events() {
			e.Client = m.guestDisk.client()
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b history.DiskEvent) int { return cmp.Compare(a.At, b.At) })
	return all
}

// eachServerDisk takes each target down, damages its disk, and starts it when the fault ends.
func eachServerDisk(ofGuest func(*guestDisk, order), builtIn func(*Process, order) (func(), bool)) imposer {
	return eachTenant(func(m *Machine, o order) (func(), bool) {
		switch {
		case m.process != nil:
			return builtIn(m.process, o)
		case m.guestDisk == nil || m.guestServer == nil:
			return nil, false
		}
		return m.stopFor(func() {
			*o.mattered += m.tenant.Kill()
			ofGuest(m.guestDisk, o)
		})
	})
}

func (d *guestDisk) wipe(o order) {
	*o.mattered += d.Wipe()
	d.world.emptied(d.machine.serverID, history.Fact{Kind: history.Damaged, Cause: history.Wiped})
}

func (d *guestDisk) rot(o order) {
	server := d.machine.serverID
	var detail *history.Disk
	if damage, ok := d.Rot(d.world.chance(o.Clause).Int(uint64(server))); ok {
		*o.mattered += int(damage.Length)
		detail = &history.Disk{Damage: &damage}
	}
	d.world.rotted(server, detail)
}

// replaceIfDamaged gives an empty disk to a server that exits on a damaged one when the faults are over,
// as an operator would.
func (d *guestDisk) replaceIfDamaged() {
	if d != nil && d.world.healed && d.world.damaged[d.machine.serverID] {
		d.Wipe()
		d.world.emptied(d.machine.serverID, history.Fact{Kind: history.Replaced})
	}
}

// diskImage returns the key of what a power loss leaves.
func (w *World) diskImage(key rng.Key) rng.Key {
	if w.cfg.DiskImage == 0 {
		return key
	}
	return key.Of("image").Int(uint64(w.cfg.DiskImage))
}

// eachDisk imposes a fault on the disk of each target: by builtIn on that of a built-in server.
func eachDisk(f fs.Fault, builtIn func(*Process, order) (func(), bool)) imposer {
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
			if f != fs.Slow && m.guestServer.GivenUp() { // it has used up its restarts on the broken disk
				m.tenant.Start()
			}
		}, true
	})
}
