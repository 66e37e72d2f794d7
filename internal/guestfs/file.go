package guestfs

import (
	"bytes"
	"encoding/binary"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/internal/crashmodel"
	"github.com/zoobreak/zoobreak/internal/rng"
)

const pageSize = 4096

type page [pageSize]byte

// file is the content of a regular file. It is sparse, because logs preallocate far more than they use.
// Invariant: bytes at or beyond size are zero.
type file struct {
	sector int
	size   int
	pages  map[int]*page // a missing one is zeros
	medium crashmodel.File
	mirror mirror // nil unless the file has been mapped into memory
}

// mirror is the copy of a file that mappings show.
type mirror interface {
	write(b []byte, at int)
	resize(size int)
	// stores visits the bytes between from and to that may have been changed through a mapping.
	stores(from, to int, visit func(b []byte, at int))
}

func newFile(sector int) file {
	return file{sector: sector, pages: map[int]*page{}, medium: crashmodel.NewFile(sector, 0)}
}

// view returns up to n bytes at an offset, within one page. It returns nil for a hole.
func (f *file) view(at, n int) []byte {
	if p := f.pages[at/pageSize]; p != nil {
		return p[at%pageSize:][:n]
	}
	return nil
}

// content implements crashmodel.Content.
func (f *file) content(sector int) []byte {
	return bytes.Clone(trimZeros(f.view(sector*f.sector, f.sector)))
}

// trimZeros is bytes.TrimRight for zero bytes, a word at a time.
func trimZeros(b []byte) []byte {
	for len(b) >= 8 && binary.NativeEndian.Uint64(b[len(b)-8:]) == 0 {
		b = b[:len(b)-8]
	}
	return bytes.TrimRight(b, "\x00")
}

func (f *file) read(b []byte, at int) int {
	b = b[:max(0, min(len(b), f.size-at))]
	f.absorb(at, at+len(b))
	for done := 0; done < len(b); {
		n := min(len(b)-done, pageSize-(at+done)%pageSize)
		if copy(b[done:], f.view(at+done, n)) == 0 {
			clear(b[done : done+n])
		}
		done += n
	}
	return len(b)
}

func (f *file) write(b []byte, at int) {
	if len(b) == 0 {
		return
	}
	f.absorb(at, at+len(b))
	f.eachSector(b, at, f.writeSector)
	if f.mirror != nil {
		f.mirror.write(b, at)
	}
}

// eachSector splits b, which is at an offset, at the boundaries of sectors.
func (f *file) eachSector(b []byte, at int, visit func(b []byte, at int)) {
	for len(b) > 0 {
		n := min(len(b), f.sector-at%f.sector)
		visit(b[:n], at)
		b, at = b[n:], at+n
	}
}

func (f *file) writeSector(b []byte, at int) {
	f.medium.Touch(at/f.sector, crashmodel.Written, f.content(at/f.sector))
	f.put(b, at)
	f.size = max(f.size, at+len(b))
	f.medium.Step(f.size)
}

// put stores bytes that lie within one page.
func (f *file) put(b []byte, at int) {
	if f.pages[at/pageSize] == nil {
		f.pages[at/pageSize] = new(page)
	}
	copy(f.view(at, len(b)), b)
}

// absorb records as writes what the process has stored through mappings, in the pages between two
// offsets. Stores are invisible until then, so of several to one sector only the last can survive.
func (f *file) absorb(from, to int) {
	if f.mirror == nil {
		return
	}
	from, to = from/pageSize*pageSize, min((to+pageSize-1)/pageSize*pageSize, f.size)
	f.mirror.stores(from, to, func(b []byte, at int) {
		f.eachSector(b, at, func(b []byte, at int) {
			if !bytes.Equal(trimZeros(b), trimZeros(f.view(at, len(b)))) {
				f.writeSector(b, at)
			}
		})
	})
}

// resize truncates the file, or extends it by zeros.
func (f *file) resize(size int) {
	if size == f.size {
		return
	}
	if size < f.size {
		f.absorb(size, f.size)
		f.touchFrom(size)
		f.discardFrom(size)
	}
	f.size = size
	f.medium.Step(size)
	if f.mirror != nil {
		f.mirror.resize(size)
	}
}

// touchFrom records the sectors that a truncation alters.
func (f *file) touchFrom(size int) {
	if size%f.sector > 0 {
		f.medium.Touch(size/f.sector, crashmodel.Cut, f.content(size/f.sector))
	}
	for _, i := range f.pagesFrom(size) {
		for at := i * pageSize; at < min((i+1)*pageSize, f.size); at += f.sector {
			if at >= size {
				f.medium.Touch(at/f.sector, crashmodel.Freed, f.content(at/f.sector))
			}
		}
	}
}

func (f *file) discardFrom(size int) {
	for _, i := range f.pagesFrom(size) {
		if i*pageSize >= size {
			delete(f.pages, i)
		} else {
			clear(f.pages[i][size%pageSize:])
		}
	}
}

// pagesFrom returns the numbers of the pages that end after an offset, in order.
func (f *file) pagesFrom(at int) []int {
	all := slices.Sorted(maps.Keys(f.pages))
	first, _ := slices.BinarySearch(all, at/pageSize)
	return all[first:]
}

// zero clears the bytes between two offsets, without changing the size.
func (f *file) zero(from, to int) {
	f.absorb(from, to)
	var zeros page
	for _, i := range f.pagesFrom(from) {
		if start, end := max(from, i*pageSize), min(to, (i+1)*pageSize, f.size); start < end {
			f.write(zeros[:end-start], start)
		}
	}
}

// crash makes the file what is on the medium, and returns how many bytes that changes.
func (f *file) crash(key rng.Key) (lost int) {
	if f.medium.Durable(f.size) {
		return 0
	}
	c := f.medium.Choose(key, f.content)
	lost = max(c.Size, f.size) - min(c.Size, f.size)
	left, seen := make([]byte, f.sector), make([]byte, f.sector)
	for _, sector := range slices.Sorted(maps.Keys(c.Sectors)) {
		at := sector * f.sector
		clear(left[copy(left, c.Sectors[sector]):])
		for i := range f.read(seen, at) {
			if at+i < c.Size && seen[i] != left[i] {
				lost++
			}
		}
		f.put(left, at)
	}
	f.discardFrom(c.Size)
	f.size, f.medium = c.Size, crashmodel.NewFile(f.sector, c.Size)
	return lost
}

// fork returns a durable copy, which takes over the mirror.
func (f *file) fork() file {
	f.absorb(0, f.size)
	c := newFile(f.sector)
	c.size, c.medium = f.size, crashmodel.NewFile(f.sector, f.size)
	c.mirror, f.mirror = f.mirror, nil
	for _, i := range f.pagesFrom(0) {
		p := *f.pages[i]
		c.pages[i] = &p
	}
	return c
}
