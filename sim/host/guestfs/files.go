//go:build linux && (amd64 || arm64)

package guestfs

import (
	"path"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Files are those of the hosts without a disk, in one run. Each host has a private layer over the whole machine, which no fault
// reaches. All share a further layer over what the test's set-up has made. The zero value is ready for use.
type Files struct {
	mu     sync.Mutex // of all sessions, because they share a file system
	hosts  map[int]*fs.Disk
	shared *fs.Disk
}

// Mount begins the session of a process on a host. The session before it must be detached.
func (f *Files) Mount(host int, env Env, process int) *Session {
	if f.shared == nil {
		f.shared, f.hosts = overMachine(), map[int]*fs.Disk{}
	}
	if f.hosts[host] == nil {
		f.hosts[host] = overMachine()
	}
	s := newSession(env, process, &f.mu)
	s.run, s.realWorkDir = f, layer.Virtual(s.realWorkDir)
	mounted := fs.Env{Root: "/", Key: env.Noise(), Now: env.Now, Elapsed: env.Elapsed}
	s.disk, s.temp = f.hosts[host].Mount(mounted), f.shared.Mount(mounted)
	return s
}

func overMachine() *fs.Disk {
	d := fs.New(fs.Config{Mode: fs.Volatile})
	d.Overlay(machine{}, "/", "")
	return d
}

// locateOverMachine is locate for a host without a disk.
func (s *Session) locateOverMachine(fd int, p string) (location, syscall.Errno) {
	dir := s.workDir
	switch {
	case path.IsAbs(p):
		dir = nil
	case s.owns(fd):
		if dir = s.descriptor(fd); dir == nil {
			return location{}, syscall.EBADF
		}
	case int32(fd) != atCwd:
		return location{}, 0
	case dir == nil && p != "":
		p = s.realWorkDir + "/" + p
	}
	if dir != nil {
		start, linked := dir.Path()
		if !linked || p == "" {
			return location{mount: dir.Mount(), dir: dir, path: p}, 0
		}
		p = start + "/" + p
	}
	switch origin := layer.OriginOf(p); {
	case origin == layer.OfSetUp:
		return location{mount: s.temp, path: p}, 0
	case origin == layer.Kept, layer.IsOfKernel(path.Clean(p)):
		return location{kept: origin == layer.Kept}, 0
	}
	return location{mount: s.disk, path: p}, 0
}

// moveAcross renames a file between a host's own files and the shared ones. To a program they are one file system, in which it
// replaces a file by a new one beside it.
func (s *Session) moveAcross(from, to location, call layer.PathCall) syscall.Errno {
	if s.run == nil || !call.Unlinks || from.mount == nil || to.mount == nil {
		return syscall.EXDEV
	}
	source, errno := from.mount.Open(from.dir, from.path, fs.ReadOnly|fs.NoFollow, 0)
	if errno != 0 {
		return errno
	}
	defer source.Close(self)
	st := source.Stat()
	content := make([]byte, st.Size)
	if _, errno := source.ReadAt(content, 0); errno != 0 {
		return syscall.EXDEV
	}
	to.mount.Remove(to.dir, to.path, 0) // whoever has it open keeps the old content; the next call reports any obstacle
	target, errno := to.mount.Open(to.dir, to.path, fs.WriteOnly|fs.Create|fs.Exclusive, st.Mode&^fs.TypeMask)
	if errno != 0 {
		return errno
	}
	defer target.Close(self)
	target.Write(content) // no fault reaches these files
	return from.mount.Remove(from.dir, from.path, 0)
}

// machine implements fs.Lower: the real files, as the set-up has left them.
type machine struct{}

// setUpTime replaces the times of the files that a set-up has made, which differ between workers.
var setUpTime = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// Lookup implements fs.Lower.
func (machine) Lookup(name string) (info fs.Info, exists bool) {
	st, errno := layer.Lstat(name)
	info = fs.Info{Mode: st.Mode, Size: int(st.Size), Modified: time.Unix(st.Mtim.Unix())}
	if layer.OriginOf(name) == layer.OfSetUp {
		info.Modified = setUpTime
	}
	switch st.Mode & fs.TypeMask {
	case fs.TypeSymlink:
		info.Target, errno = layer.Readlink(name)
	case fs.TypeDirectory, fs.TypeRegular:
	default:
		return fs.Info{}, false
	}
	return info, errno == 0
}

// List implements fs.Lower.
func (m machine) List(dir string) (all []fs.Name) {
	for _, name := range layer.List(dir) {
		if info, exists := m.Lookup(path.Join(dir, name)); exists {
			all = append(all, fs.Name{Name: name, Type: info.Mode & fs.TypeMask})
		}
	}
	return all
}

// Open implements fs.Lower.
func (machine) Open(name string) (fs.Source, syscall.Errno) { return layer.Open(name) }
