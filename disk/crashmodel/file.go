package crashmodel

import (
	"bytes"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// File is how a file on the medium may differ from what the process sees. A change is recorded as a
// Touch of each sector that it alters, followed by one Step.
type File struct {
	sector  int
	size    int   // on the medium, if no step is
	synced  int   // steps that are no longer in the list
	steps   []int // the size after each change since the last sync
	touches []touch
	// dropped holds sectors that a failed sync left on the medium as they are here. The cache takes
	// them for clean, so nothing writes them again.
	dropped map[int][]byte
}

// touch is one sector that a step altered. Bytes that are not in before were zero, or beyond the end.
type touch struct {
	step   int // index of the step, plus one; 0 or less if the size that the step left is already durable
	sector int
	before []byte
	how    How
}

// How says what a step did to a sector.
type How uint8

// The ways to alter a sector.
const (
	Written    How = iota
	Cut            // its end was zeroed, in place
	Freed          // it no longer belongs to the file; later writes go to another place
	Ordered        // it was written, and reaches the medium before the size that covers it
	OrderedCut     // it was Cut, and neither that nor a later write survives without the new size
)

// Content returns a sector as the process sees it. It may leave out zeros at the end.
type Content func(sector int) []byte

// NewFile returns the state of a file that is durable with the given size.
func NewFile(sectorSize, size int) File { return File{sector: sectorSize, size: size} }

// Touch records a sector before the next step alters it. Before must never change afterwards. A
// sector that holds only zeros need not be touched when it is freed.
func (f *File) Touch(sector int, how How, before []byte) {
	f.touches = append(f.touches, touch{step: len(f.steps) + 1, sector: sector, before: before, how: how})
}

// Expect allocates room for so many more touches and steps at once.
func (f *File) Expect(touches, steps int) {
	f.touches, f.steps = slices.Grow(f.touches, touches), slices.Grow(f.steps, steps)
}

// Step completes a change, after which the file has the given size.
func (f *File) Step(size int) { f.steps = append(f.steps, size) }

// Unsynced reports whether a sync would have anything to write.
func (f *File) Unsynced() bool { return len(f.steps) > 0 || len(f.touches) > 0 }

// Held returns about how many bytes of memory the unsynced changes take.
func (f *File) Held() int {
	const perStep, perTouch = 8, 48
	held := perStep*len(f.steps) + perTouch*len(f.touches)
	for _, t := range f.touches {
		held += len(t.before)
	}
	return held
}

// Durable reports whether the medium holds exactly what the process sees, which has the given size.
func (f *File) Durable(size int) bool { return !f.Unsynced() && len(f.dropped) == 0 && f.size == size }

// DurableSize is the size on the medium if no unsynced change survives.
func (f *File) DurableSize() int { return f.size }

// DurableMark is the mark as of which the medium has that size.
func (f *File) DurableMark() int { return f.synced }

// Mark names the changes made so far, for SyncTo.
func (f *File) Mark() int { return f.synced + len(f.steps) }

// SyncTo makes the changes up to a mark durable. Those made while the sync was under way are not.
func (f *File) SyncTo(mark int) { f.SyncRange(mark, 0, math.MaxInt) }

// SyncRange makes durable the size as of a mark, and what the sectors in [from, to) held then.
func (f *File) SyncRange(mark, from, to int) {
	n := mark - f.synced
	f.touches = slices.DeleteFunc(f.touches, func(t touch) bool {
		synced := t.step <= n && from <= t.sector && t.sector < to
		if synced && f.dropped != nil {
			delete(f.dropped, t.sector)
		}
		return synced
	})
	f.SyncSize(mark)
}

// SyncOverwrites makes durable what was Written to the sectors in [from, to) up to a mark, and no size.
func (f *File) SyncOverwrites(mark, from, to int) {
	f.touches = slices.DeleteFunc(f.touches, func(t touch) bool {
		synced := t.how == Written && t.step <= mark-f.synced && from <= t.sector && t.sector < to
		if synced {
			delete(f.dropped, t.sector)
		}
		return synced
	})
}

// SyncSize makes durable the size as of a mark. Sectors that were only Written stay unsynced.
func (f *File) SyncSize(mark int) {
	n := mark - f.synced
	if n <= 0 {
		return
	}
	f.size = f.sizeAt(n)
	f.synced += n
	f.steps = slices.Delete(f.steps, 0, n)
	for i := range f.touches {
		f.touches[i].step -= n
	}
}

// OrderAppends makes each step after a mark Ordered, if it has extended the file.
func (f *File) OrderAppends(mark int) {
	for i, t := range f.touches {
		if t.how == Written && t.step > max(mark-f.synced, 0) && f.sizeAt(t.step) > f.sizeAt(t.step-1) {
			f.touches[i].how = Ordered
		}
	}
}

// Dropped reports whether a failed sync has left a sector on the medium older than the process sees it.
func (f *File) Dropped(sector int) bool {
	_, is := f.dropped[sector]
	return is
}

// HasDropped reports whether any sector is Dropped.
func (f *File) HasDropped() bool { return len(f.dropped) > 0 }

// FailSync leaves some of the unsynced changes on the medium and marks all of them clean, as ext4 and
// XFS do (Rebello et al., USENIX ATC 2020, section 3).
func (f *File) FailSync(key rng.Key, content Content) { f.FailRange(key, content, 0, math.MaxInt) }

// FailRange is FailSync for the sectors in [from, to).
func (f *File) FailRange(key rng.Key, content Content, from, to int) {
	c := f.Choose(key, content)
	f.SyncRange(f.Mark(), from, to)
	if f.dropped == nil {
		f.dropped = map[int][]byte{}
	}
	for sector, left := range c.Sectors { //tidy:order-free it goes into a map again
		switch {
		case sector < from || sector >= to:
		case bytes.Equal(bytes.TrimRight(left, "\x00"), bytes.TrimRight(content(sector), "\x00")):
			delete(f.dropped, sector)
		default:
			f.dropped[sector] = left
		}
	}
	f.size = c.Size
}

// sizeAt is the size when the first n steps are on the medium.
func (f *File) sizeAt(n int) int {
	if n == 0 {
		return f.size
	}
	return f.steps[n-1]
}
