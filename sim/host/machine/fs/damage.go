package fs

import (
	"bytes"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Wipe makes the disk empty, and returns how many files and bytes it had. The disk must not be mounted.
func (d *Disk) Wipe() (lost int) {
	d.eachFile(func(_ string, f *node) { lost += 1 + f.size })
	d.format()
	return lost
}

// Rot damages one file for good: it flips a bit, zeroes a sector, or cuts off the end. It returns false
// if no file has data. The disk must not be mounted.
func (d *Disk) Rot(key rng.Key) (damage history.DiskDamage, ok bool) {
	f := d.victim(key)
	if f == nil {
		return damage, false
	}
	start := rng.Pick(key.Of("sector"), f.usedSectors()...) * f.sector
	used := len(f.sectorData(start / f.sector))
	at := start + int(key.Of("byte").Below(uint64(used)))
	damage = history.DiskDamage{Kind: rng.Pick(key.Of("kind"), history.BitFlipped, history.BitFlipped, history.Zeroed, history.CutShort), Path: f.path(), Offset: int64(at)}
	switch damage.Kind {
	case history.BitFlipped:
		damage.Length = 1
		f.view(at, 1)[0] ^= 1 << key.Of("bit").Below(8)
	case history.Zeroed:
		damage.Offset, damage.Length = int64(start), int64(used)
		clear(f.view(start, used))
	default:
		damage.Length = int64(f.size - at)
		f.resize(at)
	}
	f.syncTo(f.medium.Mark()) // or a later power loss could undo the damage
	d.rotted = true
	return damage, true
}

// victim chooses a file that has data, or returns nil. Half of the time each sector is equally likely, as on
// a real disk, which favors logs; otherwise each file is, which favors small files of metadata.
func (d *Disk) victim(key rng.Key) *node {
	var tickets []*node
	bySector := key.Of("by sector").Chance(1, 2)
	d.eachFile(func(_ string, f *node) {
		n := len(f.usedSectors())
		if !bySector {
			n = min(n, 1)
		}
		tickets = append(tickets, slices.Repeat([]*node{f}, n)...)
	})
	if len(tickets) == 0 {
		return nil
	}
	return rng.Pick(key.Of("file"), tickets...)
}

// usedSectors returns the sectors that hold more than zeros. Logs preallocate, and damage to the unused part shows little.
func (f *content) usedSectors() (all []int) {
	var zeros page
	for _, i := range f.pagesFrom(0) {
		for at := i * pageSize; at < (i+1)*pageSize; at += f.sector {
			if !bytes.Equal(f.view(at, f.sector), zeros[:f.sector]) {
				all = append(all, at/f.sector)
			}
		}
	}
	return all
}
