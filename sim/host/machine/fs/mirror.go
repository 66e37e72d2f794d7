package fs

import (
	"bytes"

	"github.com/zoobreak/zoobreak/history"
)

// Mirror is the copy of a file that memory mappings show.
type Mirror interface {
	Write(b []byte, at int)
	Resize(size int)
	// Stores visits the bytes in [from, to) that may have been changed through a mapping.
	Stores(from, to int, visit func(b []byte, at int))
}

// mapped is the state of a file that has a Mirror.
type mapped struct {
	mirror Mirror
	mount  *Mount
	caller Caller // of the first mmap
}

// Mirror returns the mirror that the file has in this incarnation, or nil.
func (f *File) Mirror() Mirror {
	if f.node.mapped == nil {
		return nil
	}
	return f.node.mapped.mirror
}

// SetMirror copies a regular file into an empty mirror, and keeps the two equal until the incarnation ends.
func (f *File) SetMirror(mirror Mirror) {
	n, m := f.node, f.mount
	for _, i := range n.pagesFrom(0) {
		mirror.Write(n.pages[i][:], i*pageSize)
	}
	mirror.Resize(n.size)
	n.mapped, m.mapped = &mapped{mirror, m, m.caller()}, append(m.mapped, n)
}

// BusError reports, once, that a process has stored through a mapping into a hole while the disk was full.
// Linux sends SIGBUS at the store. Here it is noticed later, at the latest by the next sync of the page.
func (m *Mount) BusError() bool {
	noticed := m.busError
	m.busError = false
	return noticed
}

func (d *Disk) absorbAll() {
	if d.mount != nil {
		for _, n := range d.mount.mapped {
			n.absorb(0, n.size)
		}
	}
}

// absorb records as writes what has been stored through mappings, in the pages between two
// offsets. Stores are invisible until then, so of several to one sector only the last can survive.
func (n *node) absorb(from, to int) {
	if n.mapped == nil {
		return
	}
	var run request // of adjacent changed sectors
	from, to = from/pageSize*pageSize, min(pagesFor(to)*pageSize, n.size)
	n.mapped.mirror.Stores(from, to, func(b []byte, at int) {
		n.eachSector(b, at, func(b []byte, at int) {
			if bytes.Equal(trimZeros(b), trimZeros(n.view(at, len(b)))) || !n.mapped.mount.grows(len(b)) {
				return
			}
			if run.length == 0 || at != run.offset+run.length {
				n.endRun(run)
				run = request{op: history.DiskStore, at: n.mapped.mount.env.Elapsed(), offset: at, caller: n.mapped.caller, mark: n.medium.Mark()}
			}
			if m := n.mapped.mount; n.room(at, len(b)) == 0 && m.fault(Full) != 0 {
				m.busError = true
			}
			n.writeSector(b, at, 0)
			run.length += len(b)
		})
	})
	n.endRun(run)
}

func (n *node) endRun(run request) {
	if run.length > 0 && n.mode != Volatile {
		n.unsynced = append(n.unsynced, run)
		n.mapped.mount.disk.record(run, n, 0)
	}
}
