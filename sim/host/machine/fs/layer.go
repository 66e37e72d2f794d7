package fs

import (
	"cmp"
	"hash/fnv"
	"maps"
	"path"
	"slices"
	"syscall"
	"time"
)

// A disk can be a private layer over a tree that it only reads: the Lower. A name of the Lower becomes a node, durably,
// when it is first looked up, and is never looked up there again. So removing and renaming need no special case, and a
// power loss brings back whatever the Lower had unless the change was durable. The content of a file stays in the Lower
// until it is opened for writing. It is then copied up, which is durable at once and meets no fault.

// Lower is a tree of files that never changes. Its paths are absolute and clean, and have no symbolic link before their last name.
type Lower interface {
	Lookup(path string) (info Info, exists bool)
	List(dir string) []Name
	Open(path string) (Source, syscall.Errno)
}

// Info describes a file of a Lower.
type Info struct {
	Mode     uint32 // as st_mode: a directory, a regular file, a symbolic link or a FIFO
	Size     int
	Target   string
	Modified time.Time
	OfRoot   bool // see Stat
	Writable bool // it may be opened for writing whatever its mode, until a program sets that
	Foreign  bool // another file system is mounted here, so a path that reaches it leaves the disk
}

// Name is an entry of a directory.
type Name struct {
	Name string
	Type uint32
}

// Source is an open regular file of a Lower.
type Source interface {
	ReadAt(b []byte, at int) (int, syscall.Errno)
	Close()
}

// inherited is what a node has from the Lower.
type inherited struct {
	origin   string          // its path there; empty for a node that a program has made
	real     bool            // it is a directory of the Lower, or another file whose content is still there
	altered  bool            // its mode or times have been set
	ofRoot   bool            // see Stat
	writable bool            // see Info
	foreign  bool            // see Info
	looked   map[string]bool // of a directory: the names that have been looked up there, and whether they existed
}

// Overlay makes the disk a layer over the directory origin of a Lower. With a home, the files that the disk has so far are in
// a new directory of that name, and their paths in events stay relative to it. Later calls only replace the Lower.
func (d *Disk) Overlay(lower Lower, origin, home string) {
	first := d.lower == nil
	if d.lower, d.origin, d.home = lower, origin, home; first {
		d.attachLower()
	}
}

// ForgetLower precedes an Overlay whose Lower has other files, and needs a disk that is not mounted. It drops the nodes that only
// stand for files of the former one, so that their names are looked up again. What programs have written or removed stays so.
func (d *Disk) ForgetLower() {
	if d.lower != nil {
		d.top.forgetLower()
	}
}

func (dir *node) forgetLower() {
	for name, existed := range dir.looked { //tidy:order-free each name is decided by itself
		n := dir.entries[name]
		if n != nil && n.kind == directory {
			n.forgetLower()
		}
		isInherited := n != nil && n.real && n.origin == dir.originOf(name) && dir.persisted[name] == n
		switch {
		case isInherited && (n.kind != directory || !n.altered && len(n.entries)+len(n.persisted)+len(n.looked) == 0):
			delete(dir.entries, name)
			delete(dir.persisted, name)
			delete(dir.looked, name)
		case n == nil && !existed:
			delete(dir.looked, name)
		}
	}
}

func (d *Disk) attachLower() {
	if d.home != "" {
		d.top = d.blankNode(directory, 0o755)
		d.top.number, d.top.parent, d.top.links, d.top.label = numberOf(d.origin), d.top, 1, d.origin
		d.top.entries[d.home], d.top.persisted[d.home] = d.root, d.root
		d.root.parent, d.root.name = d.top, d.home
	}
	d.top.origin, d.top.looked = d.origin, map[string]bool{d.home: false}
	if info, exists := d.lower.Lookup(d.origin); exists {
		d.top.real, d.top.perm = true, info.Mode&0o7777
	}
}

// numberOf returns the inode number of a file of the Lower. It does not depend on which other files have been looked up,
// is above those that programs' files get, and fits into a floating-point number.
func numberOf(origin string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(origin))
	return 1<<52 | h.Sum64()&(1<<52-1)
}

func (n *node) originOf(name string) string {
	if n.origin == "/" {
		return "/" + name
	}
	return n.origin + "/" + name
}

// child returns what a directory has under a name, or nil.
func (d *Disk) child(dir *node, name string) *node {
	if _, looked := dir.looked[name]; looked || dir.origin == "" || dir.entries[name] != nil {
		return dir.entries[name]
	}
	origin := dir.originOf(name)
	info, exists := d.lower.Lookup(origin)
	if dir.looked[name] = exists; !exists {
		return nil
	}
	n := d.inherit(origin, info)
	n.parent, n.name, n.links = dir, name, 1
	dir.entries[name], dir.persisted[name] = n, n
	return n
}

func (d *Disk) inherit(origin string, info Info) *node {
	n := &node{
		number: numberOf(origin), perm: info.Mode & 0o7777, target: info.Target, accessed: info.Modified, modified: info.Modified, changed: info.Modified,
		inherited: inherited{origin: origin, real: true, ofRoot: info.OfRoot, writable: info.Writable, foreign: info.Foreign},
	}
	switch info.Mode & TypeMask {
	case TypeDirectory:
		n.kind, n.entries, n.persisted, n.looked = directory, map[string]*node{}, map[string]*node{}, map[string]bool{}
	case TypeSymlink:
		n.kind = symlink
	case TypeFIFO:
		n.special, n.content = TypeFIFO, d.newContent(0)
	default:
		n.content = d.newContent(info.Size)
	}
	return n
}

// isEmpty reports whether a node has no entries, not even in the Lower.
func (d *Disk) isEmpty(n *node) bool {
	if len(n.entries) > 0 {
		return false
	}
	return n.looked == nil || !slices.ContainsFunc(d.lower.List(n.origin), func(e Name) bool { return d.child(n, e.Name) != nil })
}

// inLower reports whether a node is a regular file whose content has not been copied up.
func (n *node) inLower() bool { return n.real && n.kind == regular && n.special == 0 }

// copyUp brings the content of a file into the layer. A file that cannot be read there becomes empty.
func (m *Mount) copyUp(n *node) syscall.Errno {
	if !n.inLower() {
		return 0
	}
	source, errno := m.disk.lower.Open(n.origin)
	if errno == syscall.EACCES {
		n.real, n.content = false, m.disk.newContent(0)
		return 0
	} else if errno != 0 {
		return errno
	}
	defer source.Close()
	if !m.grows(n.size) {
		return syscall.ENOSPC
	}
	b := make([]byte, min(n.size, 256*pageSize))
	for at := 0; at < n.size; at += len(b) {
		got, errno := source.ReadAt(b[:min(len(b), n.size-at)], at)
		if errno != 0 {
			return errno
		}
		for i := 0; i < got; i += pageSize {
			if data := trimZeros(b[i:min(got, i+pageSize)]); len(data) > 0 {
				n.put(data, at+i)
			}
		}
	}
	n.real, n.ofRoot = false, false
	return 0
}

// CopyUp brings the content of the file into the layer, where it can have a Mirror.
func (f *File) CopyUp() syscall.Errno { return f.mount.copyUp(f.node) }

// Real reports whether the file is a directory of the Lower, or another file whose content is still there.
func (f *File) Real() bool { return f.node.real }

// Source returns where the file's content is in the Lower, or nil if it is in the layer.
func (f *File) Source() Source {
	if !f.node.inLower() {
		return nil
	}
	return f.source
}

// Change is a file, link or directory in which a disk differs from its Lower.
type Change struct {
	Path    string // absolute; ReadChanged takes it
	Removed bool
	Mode    uint32 // as st_mode
	Size    int
	Target  string // of a symbolic link
	From    string // the path in the Lower, if it has been moved or linked from there
}

// Changes lists, in the order of paths, what programs have made, opened for writing, moved or removed. It changes nothing about the run.
func (d *Disk) Changes() []Change { return d.top.changes(cmp.Or(d.origin, "/"), nil) }

func (dir *node) changes(at string, all []Change) []Change {
	names := slices.AppendSeq(dir.names(), maps.Keys(dir.looked)) //tidy:order-free it is sorted
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		n, p := dir.entries[name], path.Join(at, name)
		if n == nil {
			if dir.looked[name] {
				all = append(all, Change{Path: p, Removed: true})
			}
			continue
		}
		c := Change{Path: p, Mode: n.fileType() | n.perm, Size: n.size, Target: n.target}
		if n.origin != dir.originOf(name) {
			c.From = n.origin
		}
		if n.label == "" && (!n.real || n.altered || c.From != "") {
			all = append(all, c)
		}
		if n.kind == directory {
			all = n.changes(p, all)
		}
	}
	return all
}

// ReadChanged returns the content of a regular file that Changes lists.
func (d *Disk) ReadChanged(name string) ([]byte, syscall.Errno) {
	rest, ok := Below(d.origin, name)
	if !ok {
		return nil, syscall.ENOENT
	}
	return d.ReadFile("/" + rest)
}

func (d *Disk) readLower(n *node) ([]byte, syscall.Errno) {
	source, errno := d.lower.Open(n.origin)
	if errno != 0 {
		return nil, errno
	}
	defer source.Close()
	b := make([]byte, n.size)
	got, errno := source.ReadAt(b, 0)
	return b[:got], errno
}
