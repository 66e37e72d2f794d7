package crashmodel

import (
	"maps"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// SurvivingNames chooses how many of the pending changes of names survive.
func SurvivingNames(key rng.Key, pending int) int {
	return int(key.Of("directory").Below(uint64(pending) + 1))
}

// NamesInOrder chooses whether the changes of names that survive are a prefix, on a file system that may reorder them.
func NamesInOrder(key rng.Key) bool { return key.Of("directory order").Chance(1, 2) }

// Choice is one state of a file on the medium: a size, and the content of each sector that may not be
// what the process sees.
type Choice struct {
	Size    int
	Sectors map[int][]byte

	// Set by Choose only: the mark as of which the medium has the size, and each of Sectors.
	SizeMark    int
	SectorMarks map[int]int
}

// Choose takes one of the states. In two of three cases writes reached the medium in order, which is
// what mostly happens; otherwise in any order.
func (f *File) Choose(key rng.Key, content Content) Choice {
	return f.ChooseUpTo(key, content, f.Mark())
}

// ChooseUpTo is Choose among the states whose size is not from after a mark.
func (f *File) ChooseUpTo(key rng.Key, content Content, mark int) Choice {
	at := int(key.Of("size").Below(uint64(max(mark-f.synced, 0)) + 1))
	inOrder := key.Of("order").Chance(2, 3)
	c, h := Choice{f.sizeAt(at), map[int][]byte{}, f.synced + at, map[int]int{}}, f.history(content)
	for sector := range h.dirty { //tidy:order-free the choice for each is keyed by its number
		all := h.versions(sector, at)
		n := int(key.Of("sector").Int(uint64(sector)).Below(uint64(len(all))))
		if skipped := len(all) > 1 && all[1].step <= 0; inOrder && !skipped { // a sync of a range writes out of order
			n = newest(all, at)
		}
		c.Sectors[sector] = all[n].content
		c.SectorMarks[sector] = f.synced + all[n].step
	}
	return c
}

// EachChoice visits every state that Choose can return. The choice is valid during the visit only.
func (f *File) EachChoice(content Content, visit func(Choice)) {
	h := f.history(content)
	for at := range len(f.steps) + 1 {
		h.combine(Choice{Size: f.sizeAt(at), Sectors: map[int][]byte{}}, slices.Sorted(maps.Keys(h.dirty)), at, visit)
	}
}

// Dirty returns a test for the sectors whose content on the medium may not be what the process sees.
func (f *File) Dirty() func(sector int) bool {
	dirty := f.history(nil).dirty
	return func(sector int) bool {
		_, is := dirty[sector]
		return is
	}
}

// history is the unsynced changes of a file, by sector.
type history struct {
	*File
	content     Content
	dirty       map[int][]touch
	truncations []int // the steps that made the file shorter
}

func (f *File) history(content Content) history {
	h := history{File: f, content: content, dirty: map[int][]touch{}}
	for sector := range f.dropped { //tidy:order-free it goes into a map again
		h.dirty[sector] = nil
	}
	for _, t := range f.touches {
		h.dirty[t.sector] = append(h.dirty[t.sector], t)
	}
	for i, size := range f.steps {
		if size < f.sizeAt(i) {
			h.truncations = append(h.truncations, i+1)
		}
	}
	return h
}

func (h history) combine(c Choice, left []int, at int, visit func(Choice)) {
	if len(left) == 0 {
		visit(c)
		return
	}
	for _, v := range h.versions(left[0], at) {
		c.Sectors[left[0]] = v.content
		h.combine(c, left[1:], at, visit)
	}
}

// version is what a sector held from a step on.
type version struct {
	step    int
	content []byte
}

// versions returns what the medium may hold of a sector if it has the size as of a step.
func (h history) versions(sector, at int) []version {
	touches := h.dirty[sector]
	first, dropped := h.dropped[sector]
	if !dropped {
		first = touches[0].before
	}
	all, freed := []version{{math.MinInt, first}}, h.freedAfter(sector, at)
	for i, t := range touches {
		if t.step >= freed || t.how == OrderedCut && t.step > at {
			break
		}
		if t.how != Written && t.step <= at {
			all = all[:0]
		}
		if i+1 < len(touches) {
			all = append(all, version{t.step, touches[i+1].before})
		} else {
			all = append(all, version{t.step, h.content(sector)})
		}
	}
	return all
}

// freedAfter returns the first step after at that freed the sector, or one past the last step.
func (h history) freedAfter(sector, at int) int {
	for _, step := range h.truncations {
		if start := sector * h.sector; step > at && h.sizeAt(step) <= start && start < h.sizeAt(step-1) {
			return step
		}
	}
	return len(h.steps) + 1
}

// newest returns the last version that is not from after the step; if all are, the first.
func newest(all []version, step int) int {
	n := 0
	for i, v := range all {
		if v.step <= step {
			n = i
		}
	}
	return n
}
