package fs

import (
	"bytes"
	"encoding/binary"
	"maps"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/disk/crashmodel"
)

const (
	pageSize = 4096
	maxSize  = min(1<<44, math.MaxInt/2+1) // that of ext4, where an int can hold it
)

type page [pageSize]byte

// content is the data of a regular file. It is sparse, because logs preallocate far more than they use.
// Invariant: bytes at or beyond size are zero.
type content struct {
	mode     Mode
	sector   int
	size     int
	pages    map[int]*page // a missing one is zeros
	reserved spans         // pages that have space by fallocate
	medium   crashmodel.File
	unsynced []request // that a power loss may undo, oldest first
	age      int       // of the oldest unsynced change, in calls of Tick
	mapped   *mapped   // nil unless the file has been mapped into memory in this incarnation

	// delayed has, in mode Ext4, the dirty pages whose writeback needs the journal: they extend the file, or have no written block yet.
	delayed        spans
	orderedAppends bool // appended data reaches the medium before the size that covers it
	orderedCuts    bool // a lost truncation leaves no zeros
	committedSize  int  // the size that the journal may have committed ahead of the data; at most size
}

func (d *Disk) newContent(size int) content {
	c := d.config
	return content{
		mode: c.Mode, sector: c.Sector, size: size, pages: map[int]*page{}, medium: crashmodel.NewFile(c.Sector, size),
		orderedAppends: d.onlyZeroTails || c.Mode == Ext4 && d.rules.OrderedAppends, orderedCuts: d.onlyZeroTails,
	}
}

// view returns up to n bytes at an offset, within one page. It returns nil for a hole.
func (f *content) view(at, n int) []byte {
	if p := f.pages[at/pageSize]; p != nil {
		return p[at%pageSize:][:n]
	}
	return nil
}

// sectorData implements crashmodel.Content.
func (f *content) sectorData(sector int) []byte {
	return bytes.Clone(trimZeros(f.view(sector*f.sector, f.sector)))
}

// trimZeros is bytes.TrimRight for zero bytes, a word at a time.
func trimZeros(b []byte) []byte {
	for len(b) >= 8 && binary.NativeEndian.Uint64(b[len(b)-8:]) == 0 {
		b = b[:len(b)-8]
	}
	return bytes.TrimRight(b, "\x00")
}

func (f *content) read(b []byte, at int) int {
	b = b[:max(0, min(len(b), f.size-at))]
	for done := 0; done < len(b); {
		n := min(len(b)-done, pageSize-(at+done)%pageSize)
		if copy(b[done:], f.view(at+done, n)) == 0 {
			clear(b[done : done+n])
		}
		done += n
	}
	return len(b)
}

// write writes through the page cache.
func (f *content) write(b []byte, at int) { f.writeWith(b, at, 0) }

// writeWith writes for a file that was opened with the flags.
func (f *content) writeWith(b []byte, at, flags int) {
	if len(b) == 0 {
		return
	}
	f.eachSector(b, at, func(b []byte, at int) { f.writeSector(b, at, flags) })
	if f.mapped != nil {
		f.mapped.mirror.Write(b, at)
	}
}

// eachSector splits b, which is at an offset, at the boundaries of sectors.
func (f *content) eachSector(b []byte, at int, visit func(b []byte, at int)) {
	for len(b) > 0 {
		n := min(len(b), f.sector-at%f.sector)
		visit(b[:n], at)
		b, at = b[n:], at+n
	}
}

func (f *content) writeSector(b []byte, at, flags int) {
	if f.mode != Volatile {
		how, size := crashmodel.Written, max(f.size, at+len(b))
		// ext4 journals the size of a direct append after its data is written, and that of a buffered one before.
		if size > f.size && (f.mode == Ext4 && flags&Direct != 0 || f.orderedAppends) {
			how = crashmodel.Ordered
		}
		if i := at / pageSize; f.mode == Ext4 && (size > f.size || f.pages[i] == nil) && !f.delayed.has(i) {
			f.delayed.add(i, i+1)
		}
		f.redirty(at)
		f.medium.Touch(at/f.sector, how, f.sectorData(at/f.sector))
		f.medium.Step(size)
	}
	f.put(b, at)
	f.size = max(f.size, at+len(b))
}

// redirty makes what a failed sync dropped of a page unsynced again, because Linux writes whole pages.
func (f *content) redirty(at int) {
	if !f.medium.HasDropped() {
		return
	}
	first := at / pageSize * pageSize / f.sector
	for sector := first; sector < first+pageSize/f.sector; sector++ {
		if f.medium.Dropped(sector) {
			f.medium.Touch(sector, crashmodel.Written, f.sectorData(sector))
		}
	}
}

// syncTo makes the changes up to a mark durable.
func (f *content) syncTo(mark int) { f.syncRange(mark, 0, maxSize) }

// syncRange is syncTo for the bytes in [from, to), which are whole sectors.
func (f *content) syncRange(mark, from, to int) {
	f.medium.SyncRange(mark, from/f.sector, to/f.sector)
	if from == 0 && to >= f.size || !f.medium.Unsynced() {
		f.age = 0
	}
	if !f.medium.Unsynced() {
		f.delayed = nil
	}
	if !f.medium.HasDropped() {
		f.unsynced = slices.DeleteFunc(f.unsynced, func(r request) bool {
			return r.mark < mark && (r.resizes() || from <= r.offset && r.offset+r.length <= to)
		})
	}
}

// remember keeps a request that is about to change the file, until it is durable.
func (f *content) remember(r request) {
	if f.mode != Volatile {
		r.mark = f.medium.Mark()
		f.unsynced = append(f.unsynced, r)
	}
}

// put stores bytes that lie within one page.
func (f *content) put(b []byte, at int) {
	if f.pages[at/pageSize] == nil {
		f.pages[at/pageSize] = new(page)
	}
	copy(f.view(at, len(b)), b)
}

// resize truncates the file, or extends it by zeros.
func (f *content) resize(size int) {
	if size == f.size {
		return
	}
	if size < f.size {
		f.touchFrom(size)
		f.discardFrom(size)
		f.committedSize = min(f.committedSize, size)
		for i := range f.unsynced { // what the program cuts off is no loss
			if r := &f.unsynced[i]; !r.resizes() {
				r.length = max(0, min(r.length, size-r.offset))
			}
		}
	}
	f.size = size
	if f.medium.Step(size); f.mode == Volatile {
		f.medium.SyncTo(f.medium.Mark())
	}
	if f.mapped != nil {
		f.mapped.mirror.Resize(size)
	}
}

// touchFrom records the sectors that a truncation alters.
func (f *content) touchFrom(size int) {
	if size%f.sector > 0 {
		how := crashmodel.Cut
		if f.orderedCuts {
			how = crashmodel.OrderedCut
		}
		f.medium.Touch(size/f.sector, how, f.sectorData(size/f.sector))
	}
	for _, i := range f.pagesFrom(size) {
		for at := i * pageSize; at < min((i+1)*pageSize, f.size); at += f.sector {
			if at >= size {
				f.medium.Touch(at/f.sector, crashmodel.Freed, f.sectorData(at/f.sector))
			}
		}
	}
}

func (f *content) discardFrom(size int) {
	f.reserved.remove(pagesFor(size), maxSize)
	f.delayed.remove(pagesFor(size), maxSize)
	for _, i := range f.pagesFrom(size) {
		if i*pageSize >= size {
			delete(f.pages, i)
		} else {
			clear(f.pages[i][size%pageSize:])
		}
	}
}

// pagesFrom returns the numbers of the pages that end after an offset, in order.
func (f *content) pagesFrom(at int) []int {
	all := slices.Sorted(maps.Keys(f.pages))
	first, _ := slices.BinarySearch(all, at/pageSize)
	return all[first:]
}

// zero clears the bytes between two offsets, without changing the size.
func (f *content) zero(from, to int) {
	var zeros page
	for _, i := range f.pagesFrom(from) {
		if start, end := max(from, i*pageSize), min(to, (i+1)*pageSize, f.size); start < end {
			f.write(zeros[:end-start], start)
		}
	}
}

// punch frees the space of the whole pages between two offsets, which hold zeros.
func (f *content) punch(from, to int) {
	for _, i := range f.pagesFrom(from) {
		if from <= i*pageSize && (i+1)*pageSize <= to {
			delete(f.pages, i)
		}
	}
	f.reserved.remove(pagesFor(from), to/pageSize)
}

// pagesFor returns how many pages so many bytes take.
func pagesFor(size int) int { return (size + pageSize - 1) / pageSize }

// room returns how many of n bytes at an offset can be written without new space. The rest of the last
// page counts as taken unless it is reserved, so that every append can find the disk full.
func (f *content) room(at, n int) int {
	end := at
	for end < at+n {
		switch i := end / pageSize; {
		case f.reserved.has(i):
			end = (i + 1) * pageSize
		case f.pages[i] != nil && end < f.size:
			end = min((i+1)*pageSize, f.size)
		default:
			return end - at
		}
	}
	return n
}
