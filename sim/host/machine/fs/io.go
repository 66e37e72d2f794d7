package fs

import (
	"io"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
)

// directAlignment is the logical block size, of which offsets and lengths under O_DIRECT are multiples.
const directAlignment = 512

func (f *File) misaligned(at, n int) bool {
	return f.flags&Direct != 0 && f.node.mode != Volatile && (at|n)%directAlignment != 0
}

// Read is read(2).
func (f *File) Read(b []byte) (int, syscall.Errno) {
	n, errno := f.ReadAt(b, f.offset)
	f.offset += n
	return n, errno
}

// ReadAt is pread.
func (f *File) ReadAt(b []byte, at int) (int, syscall.Errno) {
	switch {
	case at < 0:
		return 0, syscall.EINVAL
	case !f.Readable():
		return 0, syscall.EBADF
	case f.node.kind == directory:
		return 0, syscall.EISDIR
	case len(b) == 0 || at >= f.node.size:
		return 0, 0
	case f.misaligned(at, len(b)):
		return 0, syscall.EINVAL
	}
	if f.notify(Accessed); f.node.inLower() {
		return f.source.ReadAt(b[:min(len(b), f.node.size-at)], at)
	}
	f.node.absorb(at, at+len(b))
	n := f.node.read(b, at)
	f.mount.recordRead(f.node, at, n)
	return n, 0
}

// Write is write(2), without the sync of O_SYNC: see BeginWriteSync.
func (f *File) Write(b []byte) (int, syscall.Errno) {
	n, errno := f.WriteAt(b, f.offset)
	if n > 0 {
		f.offset = f.written.to
	}
	return n, errno
}

// WriteAt is pwrite. As on Linux, it appends under O_APPEND.
func (f *File) WriteAt(b []byte, at int) (int, syscall.Errno) {
	if f.written = (span{}); at < 0 {
		return 0, syscall.EINVAL
	}
	if f.flags&Append != 0 {
		at = f.node.size
	}
	switch {
	case !f.Writable():
		return 0, syscall.EBADF
	case len(b) == 0:
		return 0, 0
	case at > maxSize-len(b):
		return 0, syscall.EFBIG
	case f.misaligned(at, len(b)):
		return 0, syscall.EINVAL
	case f.node.sealed(max(f.node.size, at+len(b)), true):
		return 0, syscall.EPERM
	case !f.mount.grows(len(b) + pageSize):
		return 0, syscall.ENOSPC
	case f.writeError != 0:
		errno := f.writeError
		f.writeError = 0
		return 0, errno
	}
	return f.write(b, at)
}

func (f *File) write(b []byte, at int) (int, syscall.Errno) {
	m, node := f.mount, f.node
	node.absorb(at, at+len(b))
	n, errno := m.admit(node, len(b), at)
	r := m.request(history.DiskWrite, at, n)
	if m.disk.record(r, node, errno); n == 0 {
		return 0, errno
	}
	m.written = true
	node.remember(r)
	if m.disk.onlyZeroTails && at+n > node.size && f.flags&Direct == 0 {
		m.disk.journal.running.add(node, r.at)
	}
	node.writeWith(b[:n], at, f.flags)
	if f.flags&Direct != 0 && node.mode == Ext4 {
		m.disk.device.add(node, span{at, at + n})
	}
	node.touch(m.env.Now())
	f.notify(Modified)
	f.written, f.writeError = span{at, at + n}, errno // Linux reports a short write, and the error to the next call
	return n, 0
}

// admit returns how much of a write takes place. A write that fails leaves a prefix of whole sectors, because
// Linux copies page by page and logs rely on that. On a full disk it leaves at least what needs no new space.
func (m *Mount) admit(f *node, size, at int) (int, syscall.Errno) {
	room, errno := 0, m.fault(FailWrites)
	if errno == 0 && m.disk.has(Full) {
		if room = f.room(at, size); room < size {
			errno = m.fault(Full)
		}
	}
	if errno == 0 {
		return size, 0
	}
	end := at + room + int(m.env.Key.Of("prefix").Int(m.failures).Below(uint64(size-room)))
	return max(room, end-end%f.sector-at), errno
}

// Truncate is ftruncate.
func (f *File) Truncate(size int) syscall.Errno {
	switch {
	case size < 0:
		return syscall.EINVAL
	case f.flags&PathOnly != 0:
		return syscall.EBADF
	case !f.Writable():
		return syscall.EINVAL
	}
	return f.mount.truncate(f.node, size)
}

// Truncate is truncate(2).
func (m *Mount) Truncate(dir *File, path string, size int) syscall.Errno {
	if size < 0 {
		return syscall.EINVAL
	}
	n, errno := m.lookup(dir, path, 0)
	switch {
	case errno != 0:
		return errno
	case n.special != 0:
		return syscall.EINVAL
	case n.kind != directory && m.allows(n, MayWrite) != 0:
		return syscall.EACCES
	}
	return m.truncate(n, size)
}

// truncate needs no space to grow a file, because the new part is a hole.
func (m *Mount) truncate(n *node, size int) (errno syscall.Errno) {
	switch {
	case n.kind == directory:
		return syscall.EISDIR
	case size > maxSize:
		return syscall.EFBIG
	case n.sealed(size, false):
		return syscall.EPERM
	}
	if errno = m.copyUp(n); errno == 0 && size > n.size {
		errno = m.fault(FailWrites)
	}
	r := m.request(history.DiskTruncate, 0, size)
	if m.disk.record(r, n, errno); errno == 0 {
		m.resize(n, r)
		m.notifyBoth(n.lastEntry(), Modified)
	}
	return errno
}

// resize carries out a request for a new size.
func (m *Mount) resize(n *node, r request) {
	if n.touch(m.env.Now()); r.length == n.size {
		n.reserved.remove(pagesFor(n.size), maxSize)
		return
	}
	n.absorb(r.length, n.size)
	n.remember(r)
	n.resize(r.length)
	if d := m.disk; d.config.Mode == Ext4 {
		d.journal.add(change{file: n, mark: n.medium.Mark()})
		d.journal.join(n)
	}
}

// Allocate is fallocate.
func (f *File) Allocate(mode, at, size int) syscall.Errno {
	switch {
	case f.flags&PathOnly != 0:
		return syscall.EBADF
	case at < 0 || size <= 0:
		return syscall.EINVAL
	case mode&^KeepSize != 0 && mode&^KeepSize != ZeroRange && mode != PunchHole|KeepSize:
		return syscall.EOPNOTSUPP
	case !f.Writable():
		return syscall.EBADF
	case at > maxSize-size:
		return syscall.EFBIG
	case f.node.sealed(max(f.node.size, at+size), mode&(PunchHole|ZeroRange) != 0):
		return syscall.EPERM
	}
	m, n, errno := f.mount, f.node, syscall.Errno(0)
	if n.absorb(at, at+size); mode&PunchHole == 0 && len(m.disk.faults) > 0 && n.room(at, size) < size {
		errno = m.allocate()
	}
	r := m.request(history.DiskAllocate, at, size)
	if m.disk.record(r, n, errno); errno == 0 {
		m.fallocate(n, mode, r)
		f.notify(Modified)
	}
	return errno
}

func (m *Mount) fallocate(n *node, mode int, r request) {
	from, to := r.offset, r.offset+r.length
	if !m.disk.rules.AllSyncsCommitNames && (mode&(PunchHole|ZeroRange) != 0 || n.room(from, r.length) < r.length) {
		m.disk.journal.join(n)
	}
	if mode&(PunchHole|ZeroRange) != 0 {
		r.length = max(0, min(to, n.size)-from)
		n.remember(r)
		n.zero(from, to)
		n.touch(m.env.Now())
	}
	if mode&PunchHole != 0 {
		n.punch(from, to)
		return
	}
	n.reserved.add(from/pageSize, pagesFor(to))
	if mode&KeepSize == 0 && to > n.size {
		r.op, r.offset, r.length = history.DiskTruncate, 0, to
		m.resize(n, r)
	}
}

// Seek is lseek.
func (f *File) Seek(offset, whence int) (int, syscall.Errno) {
	if f.flags&PathOnly != 0 {
		return 0, syscall.EBADF
	}
	switch whence {
	case io.SeekStart:
	case io.SeekCurrent:
		offset += f.offset
	case io.SeekEnd:
		offset += f.node.size
	case SeekData, SeekHole: // a file system may report a whole file as data
		if offset < 0 || offset >= f.node.size {
			return 0, syscall.ENXIO
		}
		if whence == SeekHole {
			offset = f.node.size
		}
	default:
		return 0, syscall.EINVAL
	}
	if offset < 0 || offset > maxSize {
		return 0, syscall.EINVAL
	}
	f.offset = offset
	return offset, 0
}
