package fs

import (
	"path"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// The methods in this file are for the simulator. Their paths are relative to the root of the disk, no fault
// affects them, and what they change is durable at once.

// outside returns a Mount that belongs to no incarnation.
func (d *Disk) outside() *Mount {
	return &Mount{disk: d, env: Env{Root: "/", Now: func() time.Time { return time.Time{} }, Elapsed: func() clock.Instant { return 0 }}}
}

// MkdirAll makes a directory and its missing parents.
func (d *Disk) MkdirAll(dir string) syscall.Errno {
	at := d.root
	for name := range strings.SplitSeq(path.Clean("/" + dir)[1:], "/") {
		if name == "" {
			break
		}
		e, errno := (&resolution{mount: d.outside()}).walk(at, name, true)
		switch {
		case errno != 0:
			return errno
		case e.node == nil:
			e.node = d.plant(e.slot, directory, 0o755)
		case e.node.kind != directory:
			return syscall.ENOTDIR
		}
		at = e.node
	}
	return 0
}

// plant gives a vacant name a new node, durably.
func (d *Disk) plant(s slot, k kind, perm uint32) *node {
	d.journal.commitUpTo(d.journal.count)
	n := d.newNode(k, perm)
	n.parent, n.name, n.links = s.dir, s.name, 1
	s.dir.entries[s.name], s.dir.persisted[s.name] = n, n
	return n
}

// WriteFile creates or replaces a file, and makes its missing directories.
func (d *Disk) WriteFile(name string, data []byte, perm uint32) syscall.Errno {
	if errno := d.MkdirAll(path.Dir(name)); errno != 0 {
		return errno
	}
	e, _, errno := d.outside().find(nil, name, true)
	switch {
	case errno != 0:
		return errno
	case e.node == nil:
		e.node = d.plant(e.slot, regular, perm)
	case e.node.kind != regular:
		return syscall.EISDIR
	}
	e.node.resize(0)
	e.node.write(data, 0)
	e.node.syncTo(e.node.medium.Mark())
	return 0
}

// RemoveFile removes a file.
func (d *Disk) RemoveFile(name string) syscall.Errno {
	errno := d.outside().Remove(nil, name, 0)
	d.journal.commitUpTo(d.journal.count)
	return errno
}

// ReadFile returns a file as processes see it. Reading changes nothing about the run.
func (d *Disk) ReadFile(name string) ([]byte, syscall.Errno) {
	n, errno := d.outside().lookup(nil, name, 0)
	switch {
	case errno != 0:
		return nil, errno
	case n.kind != regular:
		return nil, syscall.EISDIR
	}
	if n.inLower() {
		return d.readLower(n)
	}
	b := make([]byte, n.size)
	n.read(b, 0)
	if n.mapped != nil {
		n.mapped.mirror.Stores(0, n.size, func(stored []byte, at int) { copy(b[at:], stored) })
	}
	return b, 0
}

// Files returns the paths of all regular files below the root, directory by directory in the order of names.
func (d *Disk) Files() (all []string) {
	d.root.eachFile("", func(path string, _ *node) { all = append(all, path) })
	return all
}
