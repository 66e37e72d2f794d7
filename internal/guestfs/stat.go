//go:build linux && (amd64 || arm64)

package guestfs

import (
	"encoding/binary"
	"maps"
	"slices"
	"syscall"
	"time"
)

const (
	device    = 0x5a42
	ext4Magic = 0xef53
	capacity  = 1 << 40 // what statfs reports; only the Full fault fills a disk
	utimeNow  = 1<<30 - 1
	utimeOmit = 1<<30 - 2
)

var (
	modeBits   = [...]uint32{regular: syscall.S_IFREG, directory: syscall.S_IFDIR, symlink: syscall.S_IFLNK}
	direntType = [...]byte{regular: syscall.DT_REG, directory: syscall.DT_DIR, symlink: syscall.DT_LNK}
)

func (n *node) names() []string { return slices.Sorted(maps.Keys(n.entries)) }

// stat describes a node. Every file belongs to the user who runs the test, and permissions are
// recorded but not enforced.
func (n *node) stat(st *syscall.Stat_t) {
	var t syscall.Timespec
	if !n.modified.IsZero() {
		t = syscall.NsecToTimespec(n.modified.UnixNano())
	}
	*st = syscall.Stat_t{
		Dev: device, Ino: n.number, Mode: modeBits[n.kind] | n.perm, Uid: uint32(syscall.Geteuid()), Gid: uint32(syscall.Getegid()),
		Size: int64(n.size + len(n.target)), Blksize: pageSize, Blocks: int64(n.size+511) / 512, Atim: t, Mtim: t, Ctim: t,
	}
	setLinks(&st.Nlink, n.links)
}

// setLinks assigns a field whose width depends on the architecture.
func setLinks[T uint32 | uint64](field *T, n int) { *field = T(n) }

func (s *Session) statfs(st *syscall.Statfs_t) {
	const blocks = capacity / pageSize
	*st = syscall.Statfs_t{Type: ext4Magic, Bsize: pageSize, Frsize: pageSize, Blocks: blocks, Files: blocks, Namelen: maxName}
	if _, full := s.disk.hit(Full); !full {
		st.Bfree, st.Bavail, st.Ffree = blocks, blocks, blocks
	}
}

// setTimes is utimensat. Only the modification time is kept.
func (s *Session) setTimes(n *node, times *[2]syscall.Timespec) {
	switch {
	case times == nil || times[1].Nsec == utimeNow:
		n.modified = s.env.Now()
	case times[1].Nsec != utimeOmit:
		n.modified = time.Unix(times[1].Unix())
	}
}

// getdents fills b with linux_dirent64 records, in the order of names.
func (o *opened) getdents(b []byte) (filled int, errno syscall.Errno) {
	const header = 19 // inode, offset, length, type
	if o.node.kind != directory {
		return 0, syscall.ENOTDIR
	}
	if o.offset == 0 {
		o.listing = o.node.names()
	}
	for ; o.offset < len(o.listing); o.offset++ {
		name := o.listing[o.offset]
		n, size := o.node.entries[name], (header+len(name)+1+7)&^7
		if n == nil {
			continue
		}
		if filled+size > len(b) {
			if filled == 0 {
				return 0, syscall.EINVAL
			}
			break
		}
		record := b[filled : filled+size]
		clear(record)
		binary.LittleEndian.PutUint64(record, n.number)
		binary.LittleEndian.PutUint64(record[8:], uint64(o.offset+1))
		binary.LittleEndian.PutUint16(record[16:], uint16(size))
		record[18] = direntType[n.kind]
		copy(record[header:], name)
		filled += size
	}
	return filled, 0
}
