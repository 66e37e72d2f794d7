//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// sharedSegment is a segment of System V shared memory: a real memory file. Like /dev/shm, it ends with the incarnation.
type sharedSegment struct {
	id, key, size, mode, creator int
	memory                       memfile.Memory
	removed                      bool // it has no key any more, and lives until it is detached everywhere
}

const (
	ipcPrivate, ipcCreate, ipcExclusive = 0, 0o1000, 0o2000
	ipcRemove, ipcSet, ipcStat          = 0, 1, 2
	shmLock, shmUnlock                  = 11, 12
	shmReadOnly                         = 0o10000

	maxSharedSegments = 128
)

// ipcPermissions is struct ipc_perm.
type ipcPermissions struct {
	key, uid, gid, creatorUID, creatorGID, mode uint32
	_                                           [3]uint64
}

func (user account) permissionsOf(key, mode int) ipcPermissions {
	return ipcPermissions{key: uint32(key), uid: user.uid, gid: user.gid, creatorUID: user.uid, creatorGID: user.gid, mode: uint32(mode)}
}

// sharedStatus is struct shmid_ds.
type sharedStatus struct {
	ipcPermissions
	size       uint64
	_          [3]int64 // times
	creator, _ int32
	attached   uint64
	_          [2]uint64
}

func (t *thread) shmget() result {
	h, key, size := t.host, t.int(0), t.long(1)
	h.dropSharedSegments(func(s *sharedSegment) bool { return s.removed && h.attachments(s) == 0 })
	i := slices.IndexFunc(h.shared, func(s *sharedSegment) bool { return s.key == key && key != ipcPrivate })
	switch {
	case i >= 0 && t.has(2, ipcCreate) && t.has(2, ipcExclusive):
		return fail(syscall.EEXIST)
	case i >= 0 && size > h.shared[i].size:
		return fail(syscall.EINVAL)
	case i >= 0:
		return result(h.shared[i].id)
	case key != ipcPrivate && !t.has(2, ipcCreate):
		return fail(syscall.ENOENT)
	case size <= 0:
		return fail(syscall.EINVAL)
	case len(h.shared) >= maxSharedSegments:
		return t.refuse("more than 128 segments of shared memory", syscall.ENOSPC)
	}
	memory, errno := h.newMemory()
	if errno != 0 {
		return t.refuse("shared memory: "+errno.Error(), syscall.ENOMEM)
	}
	memory.Resize(size)
	// Ids differ between incarnations, so one in a stale lock file names nothing.
	s := &sharedSegment{id: h.newID(), key: key, size: size, mode: t.int(2) & 0o777, creator: t.process.id, memory: memory}
	h.shared = append(h.shared, s)
	return result(s.id)
}

func (h *host) dropSharedSegments(chosen func(*sharedSegment) bool) {
	h.shared = slices.DeleteFunc(h.shared, func(s *sharedSegment) bool {
		if !chosen(s) {
			return false
		}
		s.memory.Close()
		return true
	})
}

// attachments asks the real kernel, which has followed fork, exec and exit.
func (h *host) attachments(s *sharedSegment) (n uint64) {
	for _, p := range h.processes {
		if threads := p.threads(); len(threads) > 0 {
			n += uint64(len(slices.DeleteFunc(threads[0].MemoryFiles(), func(m child.Mapping) bool { return m.Inode != s.memory.Inode() || m.Offset != 0 })))
		}
	}
	return n
}

// onSharedSegment makes the handler of a call whose first argument is the id of a segment.
func onSharedSegment(handle func(*thread, *sharedSegment) result) func(*thread) result {
	return func(t *thread) result {
		for _, s := range t.host.shared {
			if s.id == t.int(0) && (!s.removed || t.host.attachments(s) > 0) {
				return handle(t, s)
			}
		}
		return fail(syscall.EINVAL)
	}
}

func (t *thread) shmat(s *sharedSegment) result {
	const placeholder = child.SpareFD
	const fixedUnlessUsed = 0x100000
	address, protection, flags := t.Args[1], uint64(syscall.PROT_READ|syscall.PROT_WRITE), uint64(syscall.MAP_SHARED)
	if t.has(2, shmReadOnly) {
		protection = syscall.PROT_READ
	}
	if address != 0 {
		flags |= fixedUnlessUsed
	}
	mmap := child.Call{Number: syscall.SYS_MMAP, Args: [6]uint64{address, uint64(s.size), protection, flags, placeholder}}
	if !t.host.survived(t, t.Substitute(mmap)) {
		return gone
	}
	if t.Call != mmap || !t.Install(placeholder, s.memory.Fd()) { // a signal handler has come first, or the process has died
		t.refuse("shmat while a signal is delivered", syscall.EINVAL)
		return again
	}
	return native
}

func (t *thread) shmdt() result {
	for _, m := range t.MemoryFiles() {
		if m.From != t.Args[0] || !slices.ContainsFunc(t.host.shared, func(s *sharedSegment) bool { return s.memory.Inode() == m.Inode }) {
			continue
		}
		if !t.host.survived(t, t.Substitute(child.Call{Number: syscall.SYS_MUNMAP, Args: [6]uint64{m.From, m.To - m.From}})) {
			return gone
		}
		return again
	}
	return fail(syscall.EINVAL)
}

func (t *thread) shmctl(s *sharedSegment) result {
	switch t.int(1) {
	case ipcRemove:
		s.key, s.removed = ipcPrivate, true
		return 0
	case ipcStat:
		return store(t, t.Args[2], sharedStatus{
			ipcPermissions: t.host.user().permissionsOf(s.key, s.mode), size: uint64(s.size), creator: int32(s.creator), attached: t.host.attachments(s),
		})
	case ipcSet:
		s.mode = int(load[ipcPermissions](t, t.Args[2]).mode & 0o777)
		return 0
	case shmLock, shmUnlock:
		return 0
	}
	return t.refuse(fmt.Sprint("shmctl command ", t.int(1)), syscall.EINVAL)
}
