//go:build linux && (amd64 || arm64)

package guestfs

import (
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Supported reports whether guests can have a disk on this platform.
const Supported = true

// Simulated descriptors lie above those that the kernel can hand out. Each session has a range of its
// own, so that a descriptor which gets from one guest to another is invalid there.
const (
	firstDescriptor = 1 << 30
	maxDescriptors  = 1 << 16
)

const (
	self     fs.Owner = 1 // a host runs one in-process guest at a time
	umask             = 0o022
	lockPoll          = time.Millisecond
)

// Session is one process's use of its host's disk and /tmp. For a host without a disk, see Files.
type Session struct {
	env  Env
	base int // the first descriptor
	// The working directory and the directory for temporary files of the real process.
	realWorkDir, realTempDir string

	run *Files // nil for a host with a disk; otherwise disk has the host's own files, and temp those of the set-up

	mu         *sync.Mutex
	disk, temp *fs.Mount
	open       []*fs.File // by descriptor minus base; nil is free
	workDir    *fs.File   // nil until the process changes its directory
	mappings   []mapping
	memory     memfile.Set
}

// Mount begins the session of a process, whose number is below 8192. The session before it must be detached.
func Mount(d *fs.Disk, env Env, process int) *Session {
	s := newSession(env, process, new(sync.Mutex))
	shared := fs.Env{Root: RootOf(process), Key: env.Noise(), Now: env.Now, Elapsed: env.Elapsed, Caller: env.Caller, Alias: diskAlias}
	s.disk = d.Mount(shared)
	shared.Root, shared.Alias = tempRoot, s.belowTemp
	s.temp = d.Temp().Mount(shared)
	return s
}

func newSession(env Env, process int, mu *sync.Mutex) *Session {
	s := &Session{env: env, base: firstDescriptor + process*maxDescriptors, realTempDir: os.TempDir(), mu: mu}
	s.realWorkDir, _ = syscall.Getwd() // without one, only relative paths lead to the disk
	return s
}

// hasFaults reports whether a file system is a simulated disk, which faults reach.
func (s *Session) hasFaults(m *fs.Mount) bool { return m == s.disk && s.run == nil }

// Failed reports whether a fault has made a system call of this session fail, or has damaged its disk.
func (s *Session) Failed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.disk.Failed()
}

// Detach ends the process's use of the disk, on which everything that it wrote stays. The goroutines
// of a killed guest run once more when the run is torn down, so the session keeps working, on a private
// copy: its descriptors and mappings never show what the next process does.
func (s *Session) Detach() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disk.Detach()
	s.temp.Detach()
}

// Close releases the real descriptors of the session. The process must not run any more.
func (s *Session) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.disk.Unmount()
	s.temp.Unmount()
	s.memory.Close()
}

// unlocked calls f, which may block, without the lock.
func (s *Session) unlocked(f func()) {
	s.mu.Unlock()
	defer s.mu.Lock()
	f()
}

// crashPoint announces a call that is about to change or sync a file system.
func (s *Session) crashPoint(m *fs.Mount) {
	if s.hasFaults(m) {
		s.unlocked(s.env.BeforeChange)
	}
}

// await carries out a sync that has begun.
func (s *Session) await(sync *fs.Sync, errno syscall.Errno) syscall.Errno {
	if sync == nil {
		return errno
	}
	if sync.Took > 0 || sync.Dirty {
		s.unlocked(func() { s.env.AwaitSync(sync) })
	}
	return sync.Finish()
}

// retry repeats an attempt to take a lock until it is free, if wait is set.
func (s *Session) retry(wait bool, attempt func() syscall.Errno) syscall.Errno {
	for {
		if errno := attempt(); errno != syscall.EAGAIN || !wait {
			return errno
		}
		s.unlocked(func() { s.env.Sleep(lockPoll) })
	}
}

func (s *Session) owns(fd int) bool { return s.base <= fd && fd < s.base+maxDescriptors }

// descriptor returns what fd refers to, or nil.
func (s *Session) descriptor(fd int) *fs.File {
	if s.owns(fd) && fd-s.base < len(s.open) {
		return s.open[fd-s.base]
	}
	return nil
}

// install returns the lowest free descriptor, which takes over one reference to f.
func (s *Session) install(f *fs.File) (int, syscall.Errno) {
	i := slices.Index(s.open, nil)
	if i < 0 {
		if i = len(s.open); i == maxDescriptors {
			f.Close(self)
			return 0, syscall.EMFILE
		}
		s.open = append(s.open, nil)
	}
	s.open[i] = f
	return s.base + i, 0
}
