package fs

import (
	"path"
	"slices"
	"syscall"
)

// File is an open file description. Descriptors that were duplicated or inherited share one.
type File struct {
	mount       *Mount
	node        *node
	slot        slot // by which it was opened; it follows renames
	flags       int
	offset      int
	references  int
	failedSyncs int           // of the node, that it need not report
	writeError  syscall.Errno // that cut the last write short, and has not been reported
	written     span          // by the last write
	source      Source        // nil unless the content was in the Lower when it was opened
	listing     []Name        // of a directory, taken when reading begins
}

func (m *Mount) newFile(e entry, flags int) *File {
	flags &^= Create | Exclusive | Truncate | noCtty | closeOnExec
	f := &File{mount: m, node: e.node, slot: e.slot, flags: flags, references: 1, failedSyncs: e.node.failedSyncs}
	m.open = append(m.open, f)
	return f
}

// Mount returns the mount on which the file was opened.
func (f *File) Mount() *Mount { return f.mount }

// Dup counts one more descriptor for the file, and returns the file.
func (f *File) Dup() *File {
	f.references++
	return f
}

// Reopen returns a new description of the same file, with the same flags.
func (f *File) Reopen() *File { return f.mount.newFile(entry{f.slot, f.node}, f.flags) }

// Close closes one descriptor, of a process whose record locks on the file end with that.
// The locks of the description end with its last descriptor.
func (f *File) Close(process Owner) {
	m := f.mount
	if f.references--; len(m.locks) > 0 {
		m.wakeOthers()
	}
	m.locks = slices.DeleteFunc(m.locks, func(l lock) bool {
		return l.node == f.node && f.flags&PathOnly == 0 && (l.holder == holder{process: process} || f.references == 0 && l.holder.file == f)
	})
	if i := slices.Index(m.open, f); f.references == 0 && i >= 0 {
		m.open = slices.Delete(m.open, i, i+1)
		f.closeSource()
		if f.Writable() {
			f.notify(ClosedWritable)
		} else {
			f.notify(ClosedUnwritable)
		}
		m.notifyIfGone(f.node)
	}
}

func (f *File) closeSource() {
	if f.source != nil {
		f.source.Close()
		f.source = nil
	}
}

// Locked reports whether anybody has a lock on the file.
func (f *File) Locked() bool {
	return slices.ContainsFunc(f.mount.locks, func(l lock) bool { return l.node == f.node })
}

// Path returns the absolute path that the file has now. If linked is false it has been removed, and this was its last path.
func (f *File) Path() (name string, linked bool) {
	if f.node.kind == directory {
		return path.Join(f.mount.env.Root, f.node.fromTop()), f.node.links > 0
	}
	return path.Join(f.mount.env.Root, f.slot.dir.fromTop(), f.slot.name), f.slot.dir.entries[f.slot.name] == f.node
}

// Flags is F_GETFL.
func (f *File) Flags() int { return f.flags }

// SetFlags is F_SETFL.
func (f *File) SetFlags(flags int) {
	const settable = Append | NonBlock | Direct
	f.flags = f.flags&^settable | flags&settable
}

// Readable reports whether the file is open for reading.
func (f *File) Readable() bool {
	return f.flags&PathOnly == 0 && (f.flags&accessMode == ReadOnly || f.flags&accessMode == ReadWrite)
}

// Writable reports whether the file is open for writing.
func (f *File) Writable() bool {
	return f.flags&accessMode == WriteOnly || f.flags&accessMode == ReadWrite
}

// IsFIFO reports whether the file is the name of a FIFO.
func (f *File) IsFIFO() bool { return f.node.special == TypeFIFO }
