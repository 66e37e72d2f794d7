//go:build linux && (amd64 || arm64)

package guestfs

import (
	"cmp"
	"path"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

const (
	atCwd    = -100
	tempRoot = "/tmp"
)

// location is a path in a simulated file system. Without a mount it is a path of the real machine.
type location struct {
	mount *fs.Mount
	dir   *fs.File
	path  string
	at    int  // fs.AtEmptyPath if it is dir itself
	kept  bool // it is a real path that guests may change
}

// locate decides where a path leads. Creates says that the call gives the path to a file if it has none.
func (s *Session) locate(fd int, p string, creates bool) (location, syscall.Errno) {
	if number, ok := strings.CutPrefix(p, "/proc/self/fd/"); ok {
		if fd, _ := strconv.Atoi(number); s.descriptor(fd) != nil {
			return location{mount: s.descriptor(fd).Mount(), dir: s.descriptor(fd), at: fs.AtEmptyPath}, 0
		}
	}
	if s.run != nil {
		return s.locateOverMachine(fd, p)
	}
	if !path.IsAbs(p) {
		return s.locateRelative(fd, p, creates)
	}
	if _, ok := belowRoot(p); ok {
		return location{mount: s.disk, path: p}, 0
	}
	// os.Getwd returns $PWD while that is the same file as ".", which must end with a change of directory.
	if rest, ok := fs.Below(s.realWorkDir, p); ok && len(s.realWorkDir) > 1 && (rest != "" || s.workDir == nil) {
		return overlay(s.disk, s.realWorkDir, rest, creates), 0
	}
	if rest, ok := s.belowTemp(p); ok {
		return overlay(s.temp, p[:len(p)-len(rest)], rest, creates), 0
	}
	return location{}, 0
}

func (s *Session) locateRelative(fd int, p string, creates bool) (location, syscall.Errno) {
	dir := s.workDir
	switch {
	case s.owns(fd):
		if dir = s.descriptor(fd); dir == nil {
			return location{}, syscall.EBADF
		}
	case int32(fd) != atCwd:
		return location{}, 0
	case dir == nil && p == "":
		return location{mount: s.disk}, 0
	case dir == nil:
		return overlay(s.disk, ".", p, creates), 0
	}
	return location{mount: dir.Mount(), dir: dir, path: p}, 0
}

// overlay locates a path below a real directory that a simulated file system covers. The real directory's
// entries show through, read-only, unless the simulated one has or is given the same name: tests keep
// their input there.
func overlay(m *fs.Mount, real, rest string, creates bool) location {
	first, more, _ := strings.Cut(path.Clean(rest), "/")
	if first == ".." {
		return location{}
	}
	if _, errno := m.Stat(nil, first, fs.AtNoFollow); errno != 0 && (more != "" || !creates) && reallyExists(real+"/"+first) {
		return location{}
	}
	return location{mount: m, path: cmp.Or(rest, ".")}
}

// reallyExists asks the kernel by a raw system call, because those are not intercepted.
func reallyExists(name string) bool {
	p, cwd := append([]byte(name), 0), atCwd
	_, _, errno := syscall.RawSyscall(syscall.SYS_FACCESSAT, uintptr(cwd), uintptr(unsafe.Pointer(&p[0])), 0)
	return errno == 0
}

// belowRoot returns the rest of an absolute path that begins with Root, or with a RootOf.
func belowRoot(p string) (rest string, ok bool) {
	first, rest, _ := strings.Cut(strings.TrimLeft(p, "/"), "/")
	number, alias := strings.CutPrefix(first, Root[1:]+"-")
	return strings.TrimLeft(rest, "/"), first == Root[1:] || alias && number != "" && strings.Trim(number, "0123456789") == ""
}

// diskAlias is belowRoot, and makes the disk its own parent, so that a program can sync that.
func diskAlias(p string) (rest string, ok bool) {
	if strings.Trim(p, "/") == "" {
		return "", true
	}
	return belowRoot(p)
}

func (s *Session) belowTemp(p string) (rest string, ok bool) {
	if rest, ok = fs.Below(s.realTempDir, p); ok && len(s.realTempDir) > 1 {
		return rest, true
	}
	return fs.Below(tempRoot, p)
}

// chdir changes the working directory of this guest alone.
func (s *Session) chdir(l location) syscall.Errno {
	dir, errno := l.mount.Open(l.dir, l.path, fs.PathOnly|fs.Directory, 0)
	if errno == 0 {
		s.setWorkDir(dir)
	}
	return errno
}

func (s *Session) setWorkDir(dir *fs.File) {
	if s.workDir != nil {
		s.workDir.Close(self)
	}
	s.workDir = dir
}

func (s *Session) getcwd(b []byte) (int, syscall.Errno) {
	name, linked := s.workDir.Path()
	switch {
	case !linked:
		return 0, syscall.ENOENT
	case len(name) >= len(b):
		return 0, syscall.ERANGE
	}
	return copy(b, name+"\x00"), 0
}
