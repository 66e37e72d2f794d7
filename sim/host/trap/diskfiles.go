//go:build linux && (amd64 || arm64)

package trap

import (
	"io"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// diskFile is an open file of a simulated file system.
type diskFile struct {
	inert
	*fs.File
	sdk *lines.SDKStream // nil unless it takes the assertions of an SDK
}

func (f *diskFile) read(b []byte) (int, syscall.Errno)           { return f.Read(b) }
func (f *diskFile) readAt(b []byte, at int) (int, syscall.Errno) { return f.ReadAt(b, at) }
func (f *diskFile) seek(offset, whence int) (int, syscall.Errno) { return f.Seek(offset, whence) }
func (f *diskFile) list(b []byte) (int, syscall.Errno)           { return f.Getdents(b) }
func (f *diskFile) stat() syscall.Stat_t                         { return linuxStat(f.Stat()) }
func (f *diskFile) close()                                       { f.Close(0) }

// releaseLocks ends the record locks of a process on the file, as closing any of its descriptors does.
func (f *diskFile) releaseLocks(p *process) { f.Dup().Close(fs.Owner(p.id)) }

func (f *diskFile) location() location {
	return location{mount: f.Mount(), dir: f.File, path: fs.Itself, real: f.Real()}
}

// Pending is FIONREAD.
func (f *diskFile) Pending() (int, syscall.Errno) {
	at, errno := f.Seek(0, io.SeekCurrent)
	return f.Stat().Size - at, errno
}

func (f *diskFile) name() string {
	name, linked := f.Path()
	if _, errno := f.Seals(); errno == 0 {
		name = strings.TrimPrefix(name, sharedDir)
	}
	if !linked {
		name += " (deleted)"
	}
	return name
}

func linuxStat(s fs.Stat) syscall.Stat_t {
	timespec := func(t time.Time) syscall.Timespec {
		return syscall.Timespec{Sec: t.Unix(), Nsec: int64(t.Nanosecond())}
	}
	st := statOf(s.Mode)
	st.Dev, st.Ino, st.Size, st.Blocks = s.Device, s.Inode, int64(s.Size), int64(s.Blocks)
	abi.Assign(&st.Nlink, s.Links)
	abi.Assign(&st.Blksize, s.BlockSize)
	st.Atim, st.Mtim, st.Ctim = timespec(s.Accessed), timespec(s.Modified), timespec(s.Changed)
	if s.OfRoot {
		st.Uid, st.Gid = 0, 0
	}
	return st
}

// linuxStatfs describes a simulated file system, or for nil any other as a full one.
func linuxStatfs(m *fs.Mount) syscall.Statfs_t {
	s := fs.Statfs{Type: 0xef53, BlockSize: 4096, Blocks: 1 << 20, MaxName: 255}
	if m != nil {
		s = m.Statfs()
	}
	return syscall.Statfs_t{
		Type: s.Type, Bsize: int64(s.BlockSize), Frsize: int64(s.BlockSize), Blocks: s.Blocks, Bfree: s.FreeBlocks, Bavail: s.FreeBlocks,
		Files: s.Inodes, Ffree: s.FreeInodes, Namelen: int64(s.MaxName),
	}
}

func (t *thread) fstatfs() result {
	if _, open := t.process.descriptors[t.int(0)]; !open {
		return fail(syscall.EBADF)
	}
	if f := t.process.diskFile(t.int(0)); f != nil {
		return store(t, t.Args[1], linuxStatfs(f.Mount()))
	}
	return store(t, t.Args[1], linuxStatfs(nil))
}

// directory is a file that may have entries.
type directory interface {
	file
	list(b []byte) (int, syscall.Errno)
}

func (t *thread) getdents(_ *description, f directory) result { return t.fill(t.buffer(), f.list) }

func (t *thread) changeFile(f *diskFile, do func() result) result {
	if t.readOnly(f.location()) {
		return fail(syscall.EINVAL)
	}
	return t.change(f.location(), do)
}

func (t *thread) writeToDisk(f *diskFile, b []byte, write func() (int, syscall.Errno)) result {
	return t.changeFile(f, func() result {
		n, errno := write()
		if errno != 0 {
			return fail(errno)
		}
		t.host.guest.wroteSDK(f.sdk, b[:n])
		s, errno := f.BeginWriteSync(0)
		return t.finishSync(s, errno, result(n))
	})
}

func (t *thread) pwrite(_ *description, f *diskFile) result  { return t.writeAt(f, t.buffer()) }
func (t *thread) pwritev(_ *description, f *diskFile) result { return t.writeAt(f, t.vector()) }

func (t *thread) writeAt(f *diskFile, from segments) result {
	b := t.borrow(from)
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	return t.writeToDisk(f, b, func() (int, syscall.Errno) { return f.WriteAt(b, t.long(3)) })
}

func (t *thread) ftruncate(_ *description, f *diskFile) result {
	return t.changeFile(f, func() result { return fail(f.Truncate(t.long(1))) })
}

func (t *thread) fallocate(_ *description, f *diskFile) result {
	return t.changeFile(f, func() result { return fail(f.Allocate(t.int(1), t.long(2), t.long(3))) })
}

func (t *thread) fchmod(_ *description, f *diskFile) result {
	if t.readOnly(f.location()) {
		return fail(syscall.EROFS)
	}
	return fail(f.Chmod(uint32(t.int(1) & 0o7777)))
}

func (t *thread) fchown(_ *description, f *diskFile) result {
	return fail(t.setOwner(f.location(), t.int(1), t.int(2)))
}

// memfdCreate puts the file beside those of /dev/shm, as Linux does.
func (t *thread) memfdCreate() result {
	const closeOnExec, sealable, notExecutable, executable, maxName = 1, 2, 8, 16, 249
	name := t.text(t.Args[0])
	if t.faulted || len(name) > maxName || t.int(1)&^(closeOnExec|sealable|notExecutable|executable) != 0 {
		return fail(syscall.EINVAL)
	}
	f := t.host.mountOf(sharedDir).OpenAnonymous(name, t.has(1, sealable|notExecutable))
	return t.process.open(&diskFile{File: f}, syscall.O_RDWR|int(bitIf(t.has(1, closeOnExec), syscall.O_CLOEXEC)))
}

const addSeals, getSeals = 1033, 1034

func (t *thread) seals(_ *description, f *diskFile) result {
	if t.int(1) == getSeals {
		return count(f.Seals())
	}
	return fail(f.AddSeals(t.int(2)))
}

func (t *thread) fsync(_ *description, f *diskFile) result     { return t.syncFile(f, f.BeginSync) }
func (t *thread) fdatasync(_ *description, f *diskFile) result { return t.syncFile(f, f.BeginDataSync) }

func (t *thread) syncFile(f *diskFile, begin func() (*fs.Sync, syscall.Errno)) result {
	return t.changeFile(f, func() result {
		s, errno := begin()
		return t.finishSync(s, errno, 0)
	})
}

func (t *thread) syncAll() result {
	m := t.host.disk
	if m == nil {
		return 0
	}
	return t.atPoint(fault.OnDiskCall, "", func() result { return t.finishSync(m.BeginSyncAll(), 0, 0) })
}

// finishSync waits for a sync, if one has begun, and returns its error or else the result.
func (t *thread) finishSync(s *fs.Sync, errno syscall.Errno, r result) result {
	switch {
	case errno != 0:
		return fail(errno)
	case s == nil:
		return r
	}
	finish := func() result {
		deadline := t.host.mono + int64(s.Took)
		return t.block(wait{deadline: deadline, attempt: func() result {
			if t.host.mono < deadline {
				return blocked
			}
			if errno := s.Finish(); errno != 0 {
				return fail(errno)
			}
			return t.unlessBusError(r)
		}})
	}
	if s.Dirty {
		return t.atPoint(fault.OnUnsynced, "", finish)
	}
	return finish()
}

func (t *thread) unlessBusError(r result) result {
	if m := t.host.disk; m != nil && m.BusError() {
		t.signal(syscall.SIGBUS)
	}
	return r
}

const (
	ofdGetLock     = 36
	ofdSetLock     = 37
	ofdSetLockWait = 38
)

func isLockCommand(command int) bool {
	return syscall.F_GETLK <= command && command <= syscall.F_SETLKW || ofdGetLock <= command && command <= ofdSetLockWait
}

func (t *thread) recordLock(f *diskFile, command int) result {
	arg, owner := load[syscall.Flock_t](t, t.Args[2]), fs.Owner(t.process.id)
	lock := fs.Lock{Type: fs.LockType(arg.Type), Whence: int(arg.Whence), Start: int(arg.Start), Len: int(arg.Len)}
	if command >= ofdGetLock {
		owner = fs.OpenFile
	}
	if command != syscall.F_GETLK && command != ofdGetLock {
		return t.lock(command == syscall.F_SETLKW || command == ofdSetLockWait, func() syscall.Errno { return f.SetLock(owner, lock) })
	}
	lock, errno := f.GetLock(owner, lock)
	if errno != 0 {
		return fail(errno)
	}
	return store(t, t.Args[2], syscall.Flock_t{Type: int16(lock.Type), Whence: int16(lock.Whence), Start: int64(lock.Start), Len: int64(lock.Len), Pid: int32(lock.Owner)})
}

func (t *thread) flock() result {
	return on(syscall.EINVAL, func(t *thread, _ *description, f *diskFile) result {
		return t.lock(!t.has(1, syscall.LOCK_NB), func() syscall.Errno { return f.Flock(t.int(1)) })
	})(t)
}

func (t *thread) lock(waits bool, set func() syscall.Errno) result {
	return t.untilReady(waits, never, func() result {
		errno := set()
		if errno == 0 {
			t.host.changed() // it may have released a range
		}
		return fail(errno)
	})
}

// mmap gives the process a real descriptor, and lets the real kernel make the call. That of a real file is read-only, so
// no mapping can change the file.
func (t *thread) mmap() result {
	if d, open := t.process.descriptors[t.int(4)]; open && d.file == file(device{host: t.host, minor: zeroDevice}) {
		return t.mapZeros()
	}
	return t.mapFile()
}

func (t *thread) mapFile() result {
	fd := t.int(4)
	t.charge(fd, realRead)
	real, errno := t.memoryOf(fd, t.int(2), t.int(3))
	if errno != 0 {
		return fail(errno)
	}
	if t.Install(fd, real) {
		return native
	}
	call := t.Call
	call.Args[4] = child.SpareFD
	if !t.host.survived(t, t.Substitute(call)) {
		return gone
	}
	if t.Call != call || !t.Install(child.SpareFD, real) { // a signal handler has come first, or the process has died
		t.refuse("mmap of a high descriptor while a signal is delivered", syscall.EINVAL)
		return again
	}
	return native
}

// mapZeros maps /dev/zero, which is the older way to get anonymous memory.
func (t *thread) mapZeros() result {
	call := t.Call
	call.Args[3] |= syscall.MAP_ANONYMOUS
	if !t.host.survived(t, t.Substitute(call)) {
		return gone
	}
	return again
}

// memoryOf returns the real descriptor that shows the content of a file.
func (t *thread) memoryOf(fd, prot, flags int) (real int, errno syscall.Errno) {
	f := t.process.diskFile(fd)
	if _, open := t.process.descriptors[fd]; !open {
		return 0, syscall.EBADF
	} else if f == nil {
		return 0, syscall.ENODEV
	}
	if source, ok := f.Source().(*image.File); ok {
		t.host.noteMapped(source.Path, f.name())
		if !strings.HasSuffix(source.Path, ".jsa") { // a class archive never changes, but is touched when it is used
			t.DependOn("/", source.Path)
		}
		return source.Fd()
	}
	if t.host.isVolume(f.Mount()) {
		t.refuse("mmap of a file on a volume", syscall.ENODEV)
		return 0, syscall.ENODEV
	}
	mirror, errno := t.host.mirrors.Map(f.File, prot, flags)
	if errno != 0 {
		return 0, errno
	}
	if flags&syscall.MAP_SHARED != 0 && f.Writable() {
		mirror.Protect(syscall.PROT_WRITE) // mprotect is not trapped
	}
	return mirror.Fd(), 0
}

// msync asks the real kernel what is mapped at the addresses, so it follows mremap and munmap without trapping them.
func (t *thread) msync() result {
	from, to := t.Args[0], t.Args[0]+t.Args[1]
	mappings := slices.DeleteFunc(t.MemoryFiles(), func(m child.Mapping) bool {
		return m.To <= from || to <= m.From || t.host.mirrors.ByInode(m.Inode) == nil
	})
	if len(mappings) == 0 || !t.has(2, syscall.MS_SYNC) {
		return 0
	}
	// mprotect and madvise split a mapping into several that follow each other in the file too.
	whole := mappings[0]
	for _, m := range mappings[1:] {
		if m.Inode != whole.Inode || m.From-m.Offset != whole.From-whole.Offset {
			return t.refuse("one msync of several mappings", syscall.EINVAL)
		}
		whole.To = m.To
	}
	f, from, to := t.host.mirrors.ByInode(whole.Inode).File, max(from, whole.From), min(to, whole.To)
	return t.changeFile(&diskFile{File: f}, func() result {
		s, errno := f.BeginSyncRange(int(whole.Offset+from-whole.From), int(to-from), fs.DataOnly)
		return t.finishSync(s, errno, 0)
	})
}

// sendfile copies through this process. It may copy less than it is asked to, as on Linux.
func (t *thread) sendfile(out *description) result {
	in, errno := t.original(t.int(1))
	if errno != 0 {
		return fail(errno)
	}
	source, ok := in.file.(seekable)
	if !ok || out.flags&syscall.O_APPEND != 0 {
		return fail(syscall.EINVAL)
	}
	at, _ := source.seek(0, 1)
	if t.Args[2] != 0 {
		at = int(load[int64](t, t.Args[2]))
	}
	b := make([]byte, min(t.Args[3], 1<<20))
	n, errno := source.readAt(b, at)
	if errno != 0 || n == 0 {
		return fail(errno)
	}
	return t.andThen(t.writeBytes(out, b[:n]), func(written result) {
		if t.Args[2] != 0 {
			store(t, t.Args[2], int64(at)+int64(written))
		} else {
			source.seek(at+int(written), 0)
		}
	})
}
