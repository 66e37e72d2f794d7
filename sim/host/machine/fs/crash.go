package fs

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/crashmodel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Loss is what a power loss took.
type Loss struct {
	Amount int                // changes of names, plus bytes
	Undone []history.DiskLoss // data in the order of paths, then names in the order of their changes
}

// crash is one power loss in progress.
type crash struct {
	Loss
	key    rng.Key
	seen   map[*node]bool
	limits map[*node]int // the latest mark whose size a file may have, if a lost truncation bounds it

	noZeroTails bool // appended data survives with the size that covers it
}

// PowerOff leaves what a power loss may leave; equal keys leave the same. The disk must not be mounted.
func (d *Disk) PowerOff(key rng.Key) Loss {
	d.powerLosses++
	if d.temp = nil; d.config.Mode == Volatile {
		d.format()
		return Loss{}
	}
	d.commitSurvivors(key)
	c := crash{key: key, seen: map[*node]bool{}, limits: map[*node]int{}, noZeroTails: d.rules.NoZeroTails}
	var names []history.DiskLoss
	for _, lost := range d.journal.pending {
		if len(lost.edits) > 0 {
			names = append(names, history.DiskLoss{DiskEvent: lost.request.event(), Requests: 1})
		} else if _, bounded := c.limits[lost.file]; !bounded {
			c.limits[lost.file] = lost.mark - 1
		}
	}
	d.journal.pending, d.journal.running, d.device.writes = nil, transaction{}, nil
	c.recover(d.top, "")
	return Loss{c.Amount + len(names), append(c.Undone, names...)}
}

// PowerOffAt is PowerOff at a known time. On ext4 a size outlives its data only through a commit of the journal, which takes
// as long as a sync. So an append that is younger than the shortest sync leaves no hole.
func (d *Disk) PowerOffAt(now clock.Instant, key rng.Key) Loss {
	d.journal.running.commitIfDue(now)
	if d.config.Mode == Ext4 && !d.rules.OrderedAppends {
		d.eachFile(func(_ string, n *node) {
			if i := slices.IndexFunc(n.unsynced, func(r request) bool { return now.Sub(r.at) < d.config.MinSync }); i >= 0 {
				n.medium.OrderAppends(n.unsynced[i].mark)
			}
		})
	}
	return d.PowerOff(key)
}

// Reboots returns how often the disk's host has lost power, for its boot id. A nil disk has seen none.
func (d *Disk) Reboots() int {
	if d == nil || d.rules.IdenticalHosts {
		return 0
	}
	return d.powerLosses
}

// commitSurvivors chooses the changes in the journal that had reached the medium.
func (d *Disk) commitSurvivors(key rng.Key) {
	j := &d.journal
	if d.config.Mode == Strict && !crashmodel.NamesInOrder(key) {
		j.commit(func(c *change) bool { return key.Of("name").Int(uint64(c.number)).Chance(1, 2) })
	} else if kept := crashmodel.SurvivingNames(key, len(j.pending)); kept > 0 {
		j.commitUpTo(j.pending[kept-1].number)
	}
}

// recover replaces what is below a directory by what is durable.
func (c *crash) recover(dir *node, at string) {
	dir.entries, at = maps.Clone(dir.persisted), cmp.Or(dir.label, at)
	for _, name := range dir.names() {
		n := dir.entries[name]
		if c.seen[n] {
			n.links++
			continue
		}
		c.seen[n], n.links, n.parent, n.name = true, 1, dir, name
		switch n.kind {
		case regular:
			c.recoverFile(n, path.Join(at, name))
		case directory:
			c.recover(n, path.Join(at, name))
		}
	}
}

func (c *crash) recoverFile(f *node, path string) {
	if !f.medium.Durable(f.size) && !c.leaveZeroTail(f, path, c.key.Of(path)) {
		limit, bounded := c.limits[f]
		if !bounded {
			limit = f.medium.Mark()
		}
		if c.noZeroTails {
			f.medium.OrderAppends(0)
		}
		choice := f.medium.ChooseUpTo(c.key.Of(path), f.sectorData, limit)
		undone := f.undone(choice, path)
		if changed := f.become(choice); changed > 0 {
			c.Amount, c.Undone = c.Amount+changed, append(c.Undone, undone...)
		}
	}
	f.unsynced, f.delayed, f.age, f.committedSize = nil, nil, 0, 0
}

// become makes the file what is on the medium, and returns how many bytes that changes.
func (f *content) become(c crashmodel.Choice) (changed int) {
	changed = max(c.Size, f.size) - min(c.Size, f.size)
	left, seen := make([]byte, f.sector), make([]byte, f.sector)
	for _, sector := range slices.Sorted(maps.Keys(c.Sectors)) {
		at := sector * f.sector
		clear(left[copy(left, c.Sectors[sector]):])
		for i := range f.read(seen, at) {
			if at+i < c.Size && seen[i] != left[i] {
				changed++
			}
		}
		f.put(left, at)
	}
	f.discardFrom(c.Size)
	f.size, f.medium = c.Size, crashmodel.NewFile(f.sector, c.Size)
	return changed
}

// undone returns the requests whose effect a state of the medium lacks.
func (f *content) undone(c crashmodel.Choice, path string) (all []history.DiskLoss) {
	type source struct {
		op   history.DiskOp
		site history.Site
	}
	index := map[source]int{}
	for _, r := range f.unsynced {
		var torn bool
		if !r.resizes() {
			if r.offset, r.length, torn = f.missing(r, c); r.length == 0 {
				continue
			}
		} else if c.SizeMark > r.mark {
			continue
		}
		r.path = path
		e, from := r.event(), source{op: r.op}
		if e.Site != nil {
			from.site = *e.Site
		}
		i, known := index[from]
		if !known {
			i, index[from] = len(all), len(all)
			all = append(all, history.DiskLoss{DiskEvent: e})
		}
		l := &all[i]
		end := max(l.Offset+l.Length, int64(r.offset+r.length))
		l.Offset = min(l.Offset, int64(r.offset))
		l.Length, l.Requests, l.Torn = end-l.Offset, l.Requests+1, l.Torn || torn
		l.Zeros = l.Zeros || !r.resizes() && f.leavesZeros(r, c)
	}
	return all
}

// missing returns the range that spans what a state of the medium lacks of a write, and whether it has another part.
func (f *content) missing(r request, c crashmodel.Choice) (offset, length int, torn bool) {
	for at, end := r.offset, r.offset+r.length; at < end; {
		next := min(end, (at/f.sector+1)*f.sector)
		if mark, dirty := c.SectorMarks[at/f.sector]; next <= c.Size && (!dirty || mark > r.mark) {
			torn = true
		} else if length == 0 {
			offset, length = at, next-at
		} else {
			length = next - offset
		}
		at = next
	}
	return offset, length, torn
}

// leavesZeros reports whether, in some sector, a state of the medium has only zeros where a write has put data.
func (f *content) leavesZeros(r request, c crashmodel.Choice) bool {
	for at, end := r.offset, min(r.offset+r.length, c.Size); at < end; {
		sector := at / f.sector
		start := sector * f.sector
		next := min(end, start+f.sector)
		isBlank := func(data []byte) bool {
			return len(trimZeros(data[min(at-start, len(data)):min(next-start, len(data))])) == 0
		}
		if left, dirty := c.Sectors[sector]; dirty && isBlank(left) && !isBlank(f.view(start, f.sector)) {
			return true
		}
		at = next
	}
	return false
}
