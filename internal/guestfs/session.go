//go:build linux && (amd64 || arm64)

package guestfs

import (
	"slices"
	"sync"
	"syscall"
)

// Supported reports whether guests can have a disk on this platform.
const Supported = true

// Simulated descriptors lie above those that the kernel can hand out. Each session has a range of its
// own, so that a descriptor which gets from one guest to another is invalid there.
const (
	firstDescriptor = 1 << 30
	maxDescriptors  = 1 << 16
)

// Session is one process's use of a disk: its descriptors, locks and mappings.
type Session struct {
	env  Env
	base int // the first descriptor

	mu       sync.Mutex
	disk     *Disk
	open     []*opened // by descriptor minus base; nil is free
	locks    []lock
	mappings []mapping
	mirrors  []*memoryFile
	failures uint64 // calls that have failed by a fault; keys how much of a write is left
}

// opened is an open file description, which duplicated descriptors share.
type opened struct {
	node       *node
	flags      int
	offset     int
	writeError syscall.Errno // that cut the last write short, and has not been reported
	listing    []string      // of a directory, taken when reading begins
}

func (o *opened) readable() bool { return o.flags&syscall.O_ACCMODE != syscall.O_WRONLY }
func (o *opened) writable() bool { return o.flags&syscall.O_ACCMODE != syscall.O_RDONLY }

// Mount begins the session of a process, whose number is below 8192. The session before it must be detached.
func (d *Disk) Mount(env Env, process int) *Session {
	return &Session{env: env, disk: d, base: firstDescriptor + process*maxDescriptors}
}

// Failed reports whether a fault has made a system call of this session fail.
func (s *Session) Failed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failures > 0
}

// Detach ends the process's use of the disk, on which everything that it wrote stays. The goroutines
// of a killed guest run once more when the run is torn down, so the session keeps working, on a private
// copy: its descriptors and mappings never show what the next process does.
func (s *Session) Detach() {
	s.mu.Lock()
	defer s.mu.Unlock()
	copies := map[*node]*node{}
	s.disk = &Disk{config: s.disk.config, inodes: s.disk.inodes, root: snapshot(s.disk.root, copies)}
	moved := map[*opened]bool{}
	for _, o := range s.open {
		if o != nil && !moved[o] {
			moved[o], o.node = true, snapshot(o.node, copies)
		}
	}
	for i, m := range s.mappings {
		s.mappings[i].node = snapshot(m.node, copies)
	}
	for _, m := range s.mirrors {
		snapshot(m.node, copies) // also of a file without a name, which a power loss can bring back
	}
	s.locks = nil
}

// Close releases the real descriptors of the session. The process must not run any more.
func (s *Session) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range s.mirrors {
		m.close()
	}
	s.mirrors = nil
}

// unlocked calls f, which may block, without the lock.
func (s *Session) unlocked(f func()) {
	s.mu.Unlock()
	defer s.mu.Lock()
	f()
}

func (s *Session) owns(fd int) bool { return s.base <= fd && fd < s.base+maxDescriptors }

// descriptor returns what fd refers to, or nil.
func (s *Session) descriptor(fd int) *opened {
	if s.owns(fd) && fd-s.base < len(s.open) {
		return s.open[fd-s.base]
	}
	return nil
}

// install returns the lowest free descriptor, which now refers to o.
func (s *Session) install(o *opened) (int, syscall.Errno) {
	i := slices.Index(s.open, nil)
	if i < 0 {
		if i = len(s.open); i == maxDescriptors {
			return 0, syscall.EMFILE
		}
		s.open = append(s.open, nil)
	}
	s.open[i] = o
	return s.base + i, 0
}

func (s *Session) close(fd int, o *opened) {
	s.open[fd-s.base] = nil
	last := !slices.Contains(s.open, o)
	s.locks = slices.DeleteFunc(s.locks, func(l lock) bool {
		return l.node == o.node && (l.owner == nil || last && l.owner == o)
	})
}

// fault returns the error of a call that a fault makes fail, or 0.
func (s *Session) fault(f Fault) syscall.Errno {
	if _, on := s.disk.hit(f); !on {
		return 0
	}
	s.failures++
	if f == Full {
		return syscall.ENOSPC
	}
	return syscall.EIO
}

// allocate returns the error of a call that needs new space, or 0.
func (s *Session) allocate() syscall.Errno {
	if errno := s.fault(FailWrites); errno != 0 {
		return errno
	}
	return s.fault(Full)
}
