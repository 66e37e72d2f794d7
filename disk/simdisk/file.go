package simdisk

import "github.com/zoobreak/zoobreak/internal/crashmodel"

// file is what a name refers to; renaming moves the name, not the file. The process sees data, which
// is in the machine's cache. Platter says how the disk may differ from that.
type file struct {
	sector  int
	data    []byte
	end     int    // data[end:] is reserved, and zeroes
	life    uint64 // of the process that knows end
	platter crashmodel.File
}

// newFile returns a file whose data is durable.
func newFile(sector int, life uint64, data []byte) *file {
	return &file{sector: sector, data: data, end: len(data), life: life, platter: crashmodel.NewFile(sector, len(data))}
}

// touch remembers the sector as it is, for the step that is about to be made.
func (f *file) touch(sector int, how crashmodel.How) { f.platter.Touch(sector, how, f.content(sector)) }

func (f *file) step() { f.platter.Step(len(f.data)) }

// content is what the process sees of a sector, without the zeroes behind what has been
// written. It stays as it is: nothing is ever written in front of end into the same
// memory.
func (f *file) content(sector int) []byte {
	at := sector * f.sector
	if at >= f.end {
		return nil
	}
	return f.data[at:min(at+f.sector, f.end)]
}

// append writes behind what has been written, sector by sector: the size may get to the
// platter at any boundary.
func (f *file) append(b []byte) {
	for len(b) > 0 {
		n := min(len(b), f.sector-f.end%f.sector)
		f.touch(f.end/f.sector, crashmodel.Written)
		room := min(n, len(f.data)-f.end)
		copy(f.data[f.end:], b[:room])
		f.data = append(f.data, b[room:n]...)
		f.end += n
		f.step()
		b = b[n:]
	}
}

// reserve makes the file longer by zeroes.
func (f *file) reserve(size int) {
	if size > len(f.data) {
		f.data = append(f.data, make([]byte, size-len(f.data))...)
		f.step()
	}
}

// truncate leaves the memory behind the cut alone: it is what sectors held before.
func (f *file) truncate(size int) {
	if size == len(f.data) {
		return
	}
	at := size / f.sector
	if size%f.sector > 0 {
		f.touch(at, crashmodel.Cut)
		at++
	}
	for ; at*f.sector < len(f.data); at++ {
		f.touch(at, crashmodel.Freed)
	}
	f.data, f.end = f.data[:size:size], min(f.end, size)
	f.step()
}

// sync makes the platter hold what the process sees, but for what was dropped.
func (f *file) sync() { f.platter.SyncTo(f.platter.Mark()) }
