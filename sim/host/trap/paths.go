//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// A path leads to a simulated file system or to a special file. The real kernel never gets one that a program has given,
// except to execute a real file.

const atCwd = -100

// location is where a path leads.
type location struct {
	mount  *fs.Mount // nil for a special file
	dir    *fs.File  // with path, the arguments for the mount
	path   string
	follow bool // a symbolic link at the end of the path is followed
	real   bool // it is a file of the real machine, or a missing name in a directory of it

	absolute string // of a special file; clean
}

// name returns the absolute path, for messages.
func (at location) name() string {
	switch {
	case at.mount == nil:
		return at.absolute
	case at.dir == nil:
		return path.Clean(at.path)
	}
	dir, _ := at.dir.Path()
	return path.Join(dir, strings.TrimPrefix(at.path, fs.Itself))
}

// locate resolves the path at an address. Follow says whether a symbolic link at its end is followed.
func (t *thread) locate(fd int, address uint64, follow bool) (location, syscall.Errno) {
	name, ok := t.String(address)
	switch {
	case !ok && t.Read(address, t.host.scratch(syscall.PathMax)), len(name) >= syscall.PathMax:
		return location{}, syscall.ENAMETOOLONG
	case !ok:
		return location{}, syscall.EFAULT
	case name == "":
		return location{}, syscall.ENOENT
	}
	t.endBootAt(name)
	return t.resolve(fd, name, follow)
}

func (t *thread) resolve(fd int, name string, follow bool) (location, syscall.Errno) {
	p := t.process
	switch {
	case path.IsAbs(name):
		return t.walk(nil, t.host.paths().Redirect(name), follow)
	case fd == atCwd && p.cwd != nil:
		return t.walk(p.cwd, name, follow)
	case fd == atCwd:
		return t.walk(nil, p.dir+"/"+name, follow)
	}
	if f := p.diskFile(fd); f != nil {
		return t.walk(f.File, name, follow)
	}
	base, errno := t.pathOf(fd)
	if errno != 0 {
		return location{}, errno
	}
	return t.walk(nil, base+"/"+name, follow)
}

// pathOf returns the path of what a descriptor refers to.
func (t *thread) pathOf(fd int) (string, syscall.Errno) {
	d, open := t.process.descriptors[fd]
	if !open {
		return "", syscall.EBADF
	}
	if f, ok := d.file.(interface{ name() string }); ok {
		return f.name(), 0
	}
	return "", syscall.ENOTDIR
}

// walk follows a path, which is absolute unless there is a directory, from one file system to the next.
func (t *thread) walk(dir *fs.File, name string, follow bool) (location, syscall.Errno) {
	const maxHops = 40
	for range maxHops {
		at := location{dir: dir, path: name, follow: follow}
		if dir != nil {
			at.mount = dir.Mount()
		} else {
			at.mount = t.host.mountOf(name)
		}
		if at.mount == nil {
			if at.absolute, dir, name = t.walkSpecial(name, follow); name == "" {
				return at, 0
			}
			continue
		}
		if name, at.real = at.mount.Locate(dir, name, follow); name == "" {
			t.onVolume = t.onVolume || t.host.isVolume(at.mount)
			return at, 0
		}
		dir = nil
	}
	return location{}, syscall.ELOOP
}

// walkSpecial returns the special file that a path names, or else the directory and the path with which it goes on.
func (t *thread) walkSpecial(name string, follow bool) (special string, dir *fs.File, next string) {
	special = "/"
	for rest := strings.TrimLeft(name, "/"); rest != ""; {
		step, after, slash := strings.Cut(rest, "/")
		special, rest = path.Join(special, step), strings.TrimLeft(after, "/")
		if special == "/" || within(special, "/dev") && t.host.mountOf(special) != nil {
			return "", nil, special + "/" + rest
		}
		if !slash && !follow {
			break
		}
		if fd, ok := t.ownDescriptor(special); ok && t.process.diskFile(fd) != nil { // the file may have no name any more
			if dir = t.process.diskFile(fd).File; slash {
				return "", dir, "./" + rest
			}
			return "", dir, fs.Itself
		}
		if target, isLink := t.specialLink(special); isLink && path.IsAbs(target) {
			if slash {
				target += "/" + rest
			}
			return "", nil, target
		}
	}
	return special, nil, ""
}

func within(name, dir string) bool {
	rest, below := strings.CutPrefix(name, dir)
	return below && (rest == "" || rest[0] == '/')
}

// The forms in which calls take a path: as one argument, or as a directory descriptor and the argument after it.
type pathArg struct {
	index int
	at    bool
}

var (
	path0, path1  = pathArg{index: 0}, pathArg{index: 1}
	at0, at1, at2 = pathArg{1, true}, pathArg{2, true}, pathArg{3, true}
)

func (t *thread) locateArg(a pathArg, follow bool) (location, syscall.Errno) {
	if a.at {
		return t.locate(t.int(a.index-1), t.Args[a.index], follow)
	}
	return t.locate(atCwd, t.Args[a.index], follow)
}

// locateWith is locateArg for a call that takes AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH.
func (t *thread) locateWith(a pathArg, flags int) (location, syscall.Errno) {
	if flags&fs.AtEmptyPath == 0 || t.text(t.Args[a.index]) != "" {
		return t.locateArg(a, flags&fs.AtNoFollow == 0)
	}
	if f := t.process.diskFile(t.int(a.index - 1)); f != nil {
		return f.location(), 0
	}
	return t.resolve(t.int(a.index-1), ".", true)
}

// workDir returns the path that the working directory has now.
func (p *process) workDir() string {
	if p.cwd == nil {
		return p.dir
	}
	name, _ := p.cwd.Path()
	return name
}

func (t *thread) getcwd() result {
	if cwd := t.process.cwd; cwd != nil {
		if _, linked := cwd.Path(); !linked {
			return fail(syscall.ENOENT)
		}
	}
	switch name := append([]byte(t.process.workDir()), 0); {
	case len(name) > syscall.PathMax:
		return fail(syscall.ENAMETOOLONG)
	case len(name) > t.long(1):
		return fail(syscall.ERANGE)
	default:
		return t.put(t.Args[0], name)
	}
}

func (t *thread) chdir() result {
	return t.inspect(path0, true, func(at location) result { return fail(t.enter(at)) })
}

func (t *thread) fchdir() result {
	at, errno := t.resolve(t.int(0), ".", true)
	if errno != 0 {
		return fail(errno)
	}
	return fail(t.enter(at))
}

func (t *thread) enter(at location) syscall.Errno {
	p := t.process
	if at.mount != nil {
		dir, errno := at.mount.Directory(at.dir, at.path)
		if errno == 0 {
			p.cwd = dir
		}
		return errno
	}
	switch st, errno := t.statAt(at, true); {
	case errno != 0:
		return errno
	case st.Mode&syscall.S_IFMT != syscall.S_IFDIR:
		return syscall.ENOTDIR
	}
	p.cwd, p.dir = nil, at.absolute
	return 0
}
