//go:build linux && (amd64 || arm64)

package guestfs

import (
	"path"
	"strings"
	"syscall"
)

const (
	maxName     = 255
	maxSymlinks = 40
)

// location is a path, and the directory at which it starts.
type location struct {
	fd   int
	path string
}

// inside reports whether a location is on the disk. The working directory never is.
func (s *Session) inside(l location) bool {
	if !path.IsAbs(l.path) {
		return s.owns(l.fd)
	}
	_, ok := belowRoot(l.path)
	return ok
}

// belowRoot returns the rest of an absolute path that begins with Root, or with a RootOf.
func belowRoot(p string) (rest string, ok bool) {
	first, rest, _ := strings.Cut(strings.TrimLeft(p, "/"), "/")
	number, alias := strings.CutPrefix(first, Root[1:]+"-")
	return rest, first == Root[1:] || alias && number != "" && strings.Trim(number, "0123456789") == ""
}

// entry is where a path leads.
type entry struct {
	dir  *node
	name string
	node *node // nil: dir has no such name
}

// special reports whether the path ended in ".", ".." or Root, and so names no entry.
func (e entry) special() bool { return e.name == "." || e.name == ".." }

// find resolves a location that is inside. Follow says whether a symbolic link at its end is followed.
// No path leads out of the disk: the parent of Root is Root.
func (s *Session) find(l location, follow bool) (entry, syscall.Errno) {
	dir := s.disk.root
	if !path.IsAbs(l.path) {
		o := s.descriptor(l.fd)
		if o == nil {
			return entry{}, syscall.EBADF
		}
		dir = o.node
	}
	budget := maxSymlinks
	return s.walk(dir, l.path, follow, &budget)
}

func (s *Session) walk(dir *node, p string, follow bool, budget *int) (e entry, errno syscall.Errno) {
	mustBeDir := strings.HasSuffix(p, "/")
	if rest, ok := belowRoot(p); path.IsAbs(p) && ok {
		dir, p = s.disk.root, rest
	} else if p == "" || path.IsAbs(p) {
		return entry{}, syscall.ENOENT
	}
	e = entry{dir, ".", dir}
	names := strings.FieldsFunc(p, func(r rune) bool { return r == '/' })
	for i, name := range names {
		if e, errno = step(e.node, name); errno != 0 {
			return entry{}, errno
		}
		if e.node != nil && e.node.kind == symlink && (follow || i < len(names)-1) {
			if *budget--; *budget < 0 {
				return entry{}, syscall.ELOOP
			}
			if e, errno = s.walk(e.dir, e.node.target, true, budget); errno != 0 {
				return entry{}, errno
			}
		}
	}
	if mustBeDir && e.node != nil && e.node.kind != directory {
		return entry{}, syscall.ENOTDIR
	}
	return e, 0
}

func step(dir *node, name string) (entry, syscall.Errno) {
	switch {
	case dir == nil:
		return entry{}, syscall.ENOENT
	case dir.kind != directory:
		return entry{}, syscall.ENOTDIR
	case name == ".":
		return entry{dir, name, dir}, 0
	case name == "..":
		return entry{dir, name, dir.parent}, 0
	case dir.links == 0:
		return entry{}, syscall.ENOENT
	case len(name) > maxName:
		return entry{}, syscall.ENAMETOOLONG
	}
	return entry{dir, name, dir.entries[name]}, 0
}

// existing is find for a name that must exist.
func (s *Session) existing(l location, follow bool) (entry, syscall.Errno) {
	e, errno := s.find(l, follow)
	if errno == 0 && e.node == nil {
		errno = syscall.ENOENT
	}
	return e, errno
}

// vacant is find for a name that is about to be created.
func (s *Session) vacant(l location) (entry, syscall.Errno) {
	e, errno := s.find(l, false)
	switch {
	case errno != 0:
		return e, errno
	case e.node != nil:
		return e, syscall.EEXIST
	}
	return e, s.allocate()
}
