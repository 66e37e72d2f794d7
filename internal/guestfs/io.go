//go:build linux && (amd64 || arm64)

package guestfs

import (
	"io"
	"syscall"
	"time"
)

const (
	maxSize = 1 << 44 // that of ext4

	atOffset = -1 // in place of a position: the descriptor's own, which advances

	seekData = 3
	seekHole = 4

	fallocKeepSize  = 0x01
	fallocPunchHole = 0x02
	fallocZeroRange = 0x10
)

func (s *Session) read(o *opened, b []byte, at int) (int, syscall.Errno) {
	switch {
	case !o.readable():
		return 0, syscall.EBADF
	case o.node.kind == directory:
		return 0, syscall.EISDIR
	case at != atOffset:
		return o.node.read(b, at), 0
	}
	n := o.node.read(b, o.offset)
	o.offset += n
	return n, 0
}

func (s *Session) write(o *opened, b []byte, at int) (int, syscall.Errno) {
	f, advance := o.node, at == atOffset
	if advance {
		at = o.offset
	}
	if o.flags&syscall.O_APPEND != 0 {
		at = f.size
	}
	switch {
	case !o.writable():
		return 0, syscall.EBADF
	case len(b) == 0:
		return 0, 0
	case at > maxSize-len(b):
		return 0, syscall.EFBIG
	case o.writeError != 0:
		errno := o.writeError
		o.writeError = 0
		return 0, errno
	}
	n, errno := s.admit(f, len(b), at)
	if errno != 0 && n > 0 { // the kernel reports a short write, and the error to the next call
		o.writeError = errno
	}
	f.write(b[:n], at)
	f.modified = s.env.Now()
	if advance {
		o.offset = at + n
	}
	switch {
	case n == 0:
		return 0, errno
	case o.flags&syscall.O_DSYNC != 0: // O_SYNC has that bit too
		return n, s.sync(f)
	}
	return n, 0
}

// admit returns how much of a write takes place. A write that fails leaves a prefix of whole sectors, because
// Linux copies page by page and logs rely on that. On a full disk it leaves at least what fits into the file's present size.
func (s *Session) admit(f *node, size, at int) (int, syscall.Errno) {
	room, errno := 0, s.fault(FailWrites)
	if errno == 0 && at+size > f.size {
		room, errno = max(f.size-at, 0), s.fault(Full)
	}
	if errno == 0 {
		return size, 0
	}
	end := at + room + int(s.env.Noise().Of("prefix").Int(s.failures).Below(uint64(size-room)))
	return max(room, end-end%f.sector-at), errno
}

func (s *Session) truncate(f *node, size int) syscall.Errno {
	switch {
	case f.kind == directory:
		return syscall.EISDIR
	case size < 0:
		return syscall.EINVAL
	case size > maxSize:
		return syscall.EFBIG
	case size > f.size: // writes within the size never find the disk full, so the space is taken now
		if errno := s.allocate(); errno != 0 {
			return errno
		}
	}
	f.resize(size)
	f.modified = s.env.Now()
	return 0
}

func (s *Session) fallocate(o *opened, mode, at, size int) syscall.Errno {
	switch {
	case at < 0 || size <= 0:
		return syscall.EINVAL
	case !o.writable():
		return syscall.EBADF
	case mode&^(fallocKeepSize|fallocPunchHole|fallocZeroRange) != 0:
		return syscall.EOPNOTSUPP
	case at > maxSize-size:
		return syscall.EFBIG
	}
	if mode&(fallocPunchHole|fallocZeroRange) != 0 {
		o.node.zero(at, at+size)
	}
	switch {
	case at+size <= o.node.size || mode&fallocPunchHole != 0:
		return 0
	case mode&fallocKeepSize != 0:
		return s.allocate()
	}
	return s.truncate(o.node, at+size)
}

func (s *Session) seek(o *opened, offset, whence int) (int, syscall.Errno) {
	switch whence {
	case io.SeekStart:
	case io.SeekCurrent:
		offset += o.offset
	case io.SeekEnd:
		offset += o.node.size
	case seekData, seekHole: // a file system may report a whole file as data
		if offset >= o.node.size {
			return 0, syscall.ENXIO
		}
		if whence == seekHole {
			offset = o.node.size
		}
	default:
		return 0, syscall.EINVAL
	}
	if offset < 0 {
		return 0, syscall.EINVAL
	}
	o.offset = offset
	return offset, 0
}

// sync makes durable what had been done to a node when it began. For a directory that is the journal
// up to its last change, so earlier changes of other directories become durable with it.
//
// As on Linux, a failed sync is reported once: the next one succeeds, and does not write what was lost.
func (s *Session) sync(n *node) syscall.Errno {
	d, names := s.disk, 0
	if n.kind == directory || d.config.SyncCommitsName {
		names = n.named
	}
	n.absorb(0, n.size)
	n.syncs++
	data, key := n.medium.Mark(), s.env.Noise().Int(n.number).Int(n.syncs)
	took, _ := d.hit(Slow)
	took += d.config.MinSync + time.Duration(key.Below(uint64(d.config.MaxSync-d.config.MinSync)+1))
	if n.medium.Unsynced() || names > d.durable {
		s.unlocked(s.env.BeforeSync)
	}
	s.unlocked(func() { s.env.Sleep(took) })
	if s.disk != d {
		return 0 // the process was killed meanwhile
	}
	if errno := s.fault(FailSyncs); errno != 0 {
		if n.kind == regular {
			n.medium.FailSync(key, n.content)
		}
		return errno
	}
	n.medium.SyncTo(data)
	d.commit(names)
	return 0
}

// syncAll is sync(2).
func (s *Session) syncAll() syscall.Errno {
	d := s.disk
	names, files := d.durable+len(d.journal), regularFiles(d.root)
	marks := make([]int, len(files))
	for i, f := range files {
		f.absorb(0, f.size)
		marks[i] = f.medium.Mark()
	}
	if errno := s.sync(d.root); errno != 0 || s.disk != d {
		return errno
	}
	for i, f := range files {
		f.medium.SyncTo(marks[i])
	}
	d.commit(names)
	return 0
}

func regularFiles(n *node) (all []*node) {
	if n.kind == regular {
		return []*node{n}
	}
	for _, name := range n.names() {
		all = append(all, regularFiles(n.entries[name])...)
	}
	return all
}
