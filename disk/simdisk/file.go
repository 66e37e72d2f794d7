package simdisk

import (
	"slices"

	"github.com/zoobreak/zoobreak/disk/crashmodel"
)

// file is what a name refers to; renaming moves the name, not the file. The process sees data, which
// is in the machine's cache. Platter says how the disk may differ from that.
type file struct {
	sector  int
	data    []byte // what has been written
	size    int    // the bytes after data are reserved, and read as zeros
	life    uint64 // of the process that knows where data ends
	platter crashmodel.File
}

// newFile returns a file whose data is durable.
func newFile(sector int, life uint64, data []byte) *file {
	return &file{sector: sector, data: data, size: len(data), life: life, platter: crashmodel.NewFile(sector, len(data))}
}

// bytes returns the whole file, with its reserved zeros.
func (f *file) bytes() []byte { return append(f.data, make([]byte, f.size-len(f.data))...) }

// touch remembers the sector as it is, for the step that is about to be made.
func (f *file) touch(sector int, how crashmodel.How) { f.platter.Touch(sector, how, f.content(sector)) }

func (f *file) step() { f.platter.Step(f.size) }

// content is what the process sees of a sector, without the reserved zeros. It stays valid, because
// written bytes are never overwritten in the same memory.
func (f *file) content(sector int) []byte {
	at := sector * f.sector
	if at >= len(f.data) {
		return nil
	}
	return f.data[at:min(at+f.sector, len(f.data))]
}

// append writes after what has been written, sector by sector: the size may reach the platter at any boundary.
func (f *file) append(b []byte) {
	if len(f.data)+len(b) > cap(f.data) {
		f.data = slices.Grow(f.data, max(len(b), len(f.data)))
	}
	sectors := (len(f.data)%f.sector + len(b) + f.sector - 1) / f.sector
	f.platter.Expect(sectors, sectors)
	for len(b) > 0 {
		n := min(len(b), f.sector-len(f.data)%f.sector)
		f.touch(len(f.data)/f.sector, crashmodel.Written)
		f.data = append(f.data, b[:n]...)
		f.size = max(f.size, len(f.data))
		f.step()
		b = b[n:]
	}
}

// reserve makes the file longer by zeroes.
func (f *file) reserve(size int) {
	if size > f.size {
		f.size = size
		f.step()
	}
}

// truncate leaves the memory after the cut alone: it is what the sectors held before.
func (f *file) truncate(size int) {
	if size == f.size {
		return
	}
	f.platter.Expect((f.size-size)/f.sector+2, 1)
	at := size / f.sector
	if size%f.sector > 0 {
		f.touch(at, crashmodel.Cut)
		at++
	}
	for ; at*f.sector < f.size; at++ {
		f.touch(at, crashmodel.Freed)
	}
	f.data, f.size = slices.Clip(f.data[:min(len(f.data), size)]), size
	f.step()
}

// sync makes the platter hold what the process sees, but for what was dropped.
func (f *file) sync() { f.platter.SyncTo(f.platter.Mark()) }
