package fs

import (
	"cmp"
	"path"
	"strings"
	"syscall"
)

const (
	maxName     = 255
	maxPath     = 4095
	maxSymlinks = 40
)

// Below returns the rest of an absolute path that begins with a directory.
func Below(dir, p string) (rest string, ok bool) {
	if !path.IsAbs(p) {
		return "", false
	}
	for want := range strings.SplitSeq(dir, "/") {
		if want == "" {
			continue
		}
		got := "."
		for got == "." {
			got, p, _ = strings.Cut(strings.TrimLeft(p, "/"), "/")
		}
		if got != want {
			return "", false
		}
	}
	return strings.TrimLeft(p, "/"), true
}

func (m *Mount) below(p string) (rest string, ok bool) {
	if rest, ok = Below(m.env.Root, p); !ok && m.env.Alias != nil {
		return m.env.Alias(p)
	}
	return rest, ok
}

// Inside reports whether an absolute path begins with the root of the disk.
func (m *Mount) Inside(path string) bool {
	_, ok := m.below(path)
	return ok
}

// entry is where a path leads.
type entry struct {
	slot
	node *node // nil: the directory has no such name
}

func (s slot) path() string { return path.Join(s.dir.path(), s.name) }

// special reports whether the path ended in ".", ".." or the root, and so names no entry.
func (s slot) special() bool { return s.name == "." || s.name == ".." }

// resolution is the state of one walk along a path.
type resolution struct {
	mount    *Mount
	symlinks int
	outside  string // the absolute path by which it left the disk
	creates  bool   // for O_CREAT, which refuses a trailing slash before it follows a link
	slash    bool   // the last name was followed by a slash
	reached  *node  // the last node that it found
}

// Locate returns the absolute path at which a path continues if it leads out of the disk, by ".." or a symbolic link, and else
// an empty one. The other calls fail with ENOENT on such a path. Real is File.Real of the file, or of the last one on the way to it.
func (m *Mount) Locate(dir *File, path string, follow bool) (outside string, real bool) {
	r := resolution{mount: m, reached: m.start(dir)}
	r.from(dir, path, follow || strings.HasSuffix(path, "/"))
	return r.outside, r.reached.real
}

// Resolve returns the absolute path without symbolic links of a file or of a missing last name, and whether it is a FIFO.
// The path is empty if it leads nowhere.
func (m *Mount) Resolve(dir *File, p string, follow bool) (name string, isFIFO bool) {
	e, _, _ := m.find(dir, p, follow)
	switch {
	case e.node != nil && e.node.kind == directory:
		return path.Join(m.env.Root, e.node.fromTop()), false
	case e.dir == nil:
		return "", false
	}
	return path.Join(m.env.Root, e.dir.fromTop(), e.name), e.node != nil && e.node.special == TypeFIFO
}

// Itself is the path of the file that is given as the directory, even if that has no name any more. No program can write it.
const Itself = "\x00"

func (r *resolution) from(dir *File, p string, follow bool) (entry, syscall.Errno) {
	if p == Itself {
		return entry{dir.slot, dir.node}, 0
	}
	return r.walk(r.mount.start(dir), p, follow)
}

// Directory returns a directory for use as the start of paths. It is not open, and is never closed.
func (m *Mount) Directory(dir *File, path string) (*File, syscall.Errno) {
	n, errno := m.lookup(dir, path, 0)
	switch {
	case errno != 0:
		return nil, errno
	case n.kind != directory:
		return nil, syscall.ENOTDIR
	}
	return &File{mount: m, node: n, slot: slot{n, "."}, flags: PathOnly}, m.allows(n, MayExecute)
}

func (m *Mount) start(dir *File) *node {
	if dir == nil {
		return m.disk.root
	}
	return dir.node
}

// find resolves a path. Follow says whether a symbolic link at its end is followed. Slash reports that
// the last name must be a directory, which the caller checks. After an error, the entry has a directory
// if only the last name could not be looked up.
func (m *Mount) find(dir *File, p string, follow bool) (e entry, slash bool, errno syscall.Errno) {
	r := resolution{mount: m}
	e, errno = r.from(dir, p, follow)
	return e, r.slash, errno
}

func (r *resolution) walk(dir *node, p string, follow bool) (e entry, errno syscall.Errno) {
	if p == "" {
		return entry{}, syscall.ENOENT
	} else if len(p) > maxPath {
		return entry{}, syscall.ENAMETOOLONG
	}
	for e = (entry{slot{dir, "."}, dir}); p != ""; {
		if path.IsAbs(p) {
			rest, inside := r.mount.below(p)
			if !inside {
				return r.leave(p)
			}
			top := r.mount.disk.top
			e, p, r.reached = entry{slot{top, "."}, top}, rest, top
			continue
		}
		name, rest, slash := strings.Cut(p, "/")
		if p = strings.TrimLeft(rest, "/"); name == ".." && e.node == r.mount.disk.top && r.mount.env.Root != "/" {
			p = path.Dir(r.mount.env.Root) + "/" + p
			continue
		}
		if e, errno = r.mount.step(e.node, name); errno != 0 && p != "" {
			return entry{}, errno
		}
		if r.reached = cmp.Or(e.node, r.reached); e.node != nil && e.node.foreign {
			return r.leave(e.node.origin + slashed(slash, p))
		}
		if r.slash = slash; e.node != nil && e.node.kind == symlink && (p != "" || follow && !(slash && r.creates)) {
			if r.symlinks++; r.symlinks > maxSymlinks {
				return entry{}, syscall.ELOOP
			}
			e, p = entry{slot{e.dir, "."}, e.dir}, e.node.target+slashed(slash, p)
		}
	}
	return e, errno
}

// slashed returns the rest of a path with the slash that came before it, if one did.
func slashed(slash bool, rest string) string {
	if slash {
		return "/" + rest
	}
	return ""
}

func (r *resolution) leave(p string) (entry, syscall.Errno) {
	r.outside = "/" + strings.TrimLeft(p, "/")
	return entry{}, syscall.ENOENT
}

func (m *Mount) step(dir *node, name string) (entry, syscall.Errno) {
	switch s := (slot{dir, name}); {
	case dir == nil:
		return entry{}, syscall.ENOENT
	case dir.kind != directory:
		return entry{}, syscall.ENOTDIR
	case m.allows(dir, MayExecute) != 0:
		return entry{}, syscall.EACCES
	case name == ".":
		return entry{s, dir}, 0
	case name == "..":
		return entry{s, dir.parent}, 0
	case dir.links == 0:
		return entry{slot: s}, syscall.ENOENT
	case len(name) > maxName:
		return entry{slot: s}, syscall.ENAMETOOLONG
	default:
		return entry{s, m.disk.child(dir, name)}, 0
	}
}

// lookup returns the existing node that a path names. At holds AtNoFollow and AtEmptyPath.
func (m *Mount) lookup(dir *File, p string, at int) (*node, syscall.Errno) {
	if p == "" && at&AtEmptyPath != 0 {
		return m.start(dir), 0
	}
	e, slash, errno := m.find(dir, p, at&AtNoFollow == 0 || strings.HasSuffix(p, "/"))
	switch {
	case errno != 0:
		return nil, errno
	case e.node == nil:
		return nil, syscall.ENOENT
	case slash && e.node.kind != directory:
		return nil, syscall.ENOTDIR
	}
	return e.node, 0
}

// vacant resolves a name that is about to be given to a node of some kind.
func (m *Mount) vacant(dir *File, p string, k kind) (slot, syscall.Errno) {
	e, slash, errno := m.find(dir, p, false)
	switch {
	case errno != 0:
		return slot{}, errno
	case e.node != nil:
		return slot{}, syscall.EEXIST
	case slash && k != directory:
		return slot{}, syscall.ENOENT
	}
	return e.slot, m.allows(e.dir, MayWrite)
}
