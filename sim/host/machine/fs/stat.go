package fs

import (
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history"
)

const (
	diskDevice = 0x5a42
	ext4Magic  = 0xef53
	tmpfsMagic = 0x01021994
	capacity   = 1 << 40 // what statfs reports; only the fault Full fills a disk
)

var typeBits = [...]uint32{regular: TypeRegular, directory: TypeDirectory, symlink: TypeSymlink}

func (n *node) fileType() uint32 {
	if n.special != 0 {
		return n.special
	}
	return typeBits[n.kind]
}

// Stat describes a file. The front end supplies the owner.
// Reading does not change the access time, as under noatime.
type Stat struct {
	Device, Inode               uint64
	Mode                        uint32 // type and permissions, as st_mode
	Links                       int
	Size                        int
	BlockSize                   int
	Blocks                      int // of 512 bytes
	Accessed, Modified, Changed time.Time
	// OfRoot is true for a file of the Lower that is to be shown as root's. Servers accept keys and configuration that others can read only from that owner.
	OfRoot bool
}

// IsDir reports whether the file is a directory.
func (s Stat) IsDir() bool { return s.Mode&TypeMask == TypeDirectory }

// Stat is fstatat. At holds AtNoFollow and AtEmptyPath.
func (m *Mount) Stat(dir *File, path string, at int) (Stat, syscall.Errno) {
	n, errno := m.lookup(dir, path, at)
	if errno != 0 {
		return Stat{}, errno
	}
	return m.stat(n), 0
}

// Stat is fstat.
func (f *File) Stat() Stat { return f.mount.stat(f.node) }

func (m *Mount) stat(n *node) Stat {
	s := Stat{
		Device: diskDevice + 2*m.env.Device, OfRoot: n.ofRoot, Inode: n.number, Mode: n.fileType() | n.perm, Links: n.links, Size: n.size + len(n.target),
		BlockSize: pageSize, Blocks: n.usedPages() * (pageSize / 512), Accessed: epochIfZero(n.accessed), Modified: epochIfZero(n.modified), Changed: epochIfZero(n.changed),
	}
	if m.disk.config.Mode == Volatile {
		s.Device++
	}
	if n.inLower() {
		s.Blocks = pagesFor(n.size) * (pageSize / 512)
	}
	if n.real && n.kind == directory && n.links > 0 { // one link says that the subdirectories are not counted
		s.Size, s.Blocks, s.Links = pageSize, pageSize/512, 1
	} else if n.kind == directory && n.links > 0 {
		s.Size, s.Blocks, s.Links = pageSize, pageSize/512, 2
		for _, child := range n.entries { //tidy:order-free it counts
			if child.kind == directory {
				s.Links++
			}
		}
	}
	return s
}

func epochIfZero(t time.Time) time.Time {
	if t.IsZero() {
		return time.Unix(0, 0)
	}
	return t
}

// usedPages returns how many pages of space a file takes.
func (f *content) usedPages() int {
	if len(f.reserved) == 0 {
		return len(f.pages)
	}
	used := f.reserved.count()
	for i := range f.pages { //tidy:order-free it counts
		if !f.reserved.has(i) {
			used++
		}
	}
	return used
}

// Statfs describes a file system.
type Statfs struct {
	Type               int64
	BlockSize          int
	Blocks, FreeBlocks uint64
	Inodes, FreeInodes uint64
	MaxName            int
}

// Statfs is statfs(2). The free space shrinks as files grow, and is zero during the fault Full.
func (m *Mount) Statfs() Statfs {
	const blocks = capacity / pageSize
	d := m.disk
	s := Statfs{Type: ext4Magic, BlockSize: pageSize, Blocks: blocks, Inodes: blocks, MaxName: maxName}
	if d.config.Mode == Volatile && d.origin != "/" {
		s.Type = tmpfsMagic
	}
	if _, full := d.hit(Full); full {
		return s
	}
	s.FreeBlocks, s.FreeInodes = blocks, blocks
	seen := map[*node]bool{}
	d.eachFile(func(_ string, n *node) {
		if !seen[n] {
			seen[n] = true
			s.FreeBlocks -= min(s.FreeBlocks, uint64(n.usedPages()))
			s.FreeInodes--
		}
	})
	return s
}

// Chmod is fchmodat. The change is durable at once, like that of SetTimes.
func (m *Mount) Chmod(dir *File, path string, perm uint32, at int) syscall.Errno {
	n, errno := m.lookup(dir, path, at)
	switch {
	case errno != 0:
		return errno
	case n.kind == symlink:
		return syscall.EOPNOTSUPP
	}
	n.perm, n.changed, n.altered = perm&0o7777, m.env.Now(), true
	m.notifyBoth(n.lastEntry(), AttributesChanged)
	m.disk.record(m.request(history.DiskChmod, 0, 0), n, 0)
	return 0
}

// Chmod is fchmod.
func (f *File) Chmod(perm uint32) syscall.Errno {
	if f.flags&PathOnly != 0 {
		return syscall.EBADF
	}
	return f.mount.Chmod(f, "", perm, AtEmptyPath)
}

// SetTimes is utimensat. A nil time stays as it is.
func (m *Mount) SetTimes(dir *File, path string, accessed, modified *time.Time, at int) syscall.Errno {
	n, errno := m.lookup(dir, path, at)
	if errno != 0 {
		return errno
	}
	if accessed != nil {
		n.accessed = *accessed
	}
	if modified != nil {
		n.modified = *modified
	}
	n.changed, n.altered = m.env.Now(), true
	m.notifyBoth(n.lastEntry(), AttributesChanged)
	m.disk.record(m.request(history.DiskSetTimes, 0, 0), n, 0)
	return 0
}
