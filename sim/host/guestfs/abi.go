//go:build linux && (amd64 || arm64)

package guestfs

import (
	"syscall"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// putStat encodes a Stat. Every file belongs to the user who runs the test.
func putStat(to *syscall.Stat_t, st fs.Stat) {
	*to = syscall.Stat_t{
		Dev: st.Device, Ino: st.Inode, Mode: st.Mode, Uid: uint32(syscall.Geteuid()), Gid: uint32(syscall.Getegid()),
		Size: int64(st.Size), Blocks: int64(st.Blocks), Atim: timespec(st.Accessed), Mtim: timespec(st.Modified), Ctim: timespec(st.Changed),
	}
	abi.Assign(&to.Nlink, st.Links)
	abi.Assign(&to.Blksize, st.BlockSize)
}

func timespec(t time.Time) syscall.Timespec {
	return syscall.Timespec{Sec: t.Unix(), Nsec: int64(t.Nanosecond())}
}

func putStatfs(to *syscall.Statfs_t, st fs.Statfs) {
	*to = syscall.Statfs_t{
		Type: st.Type, Bsize: int64(st.BlockSize), Frsize: int64(st.BlockSize), Namelen: int64(st.MaxName),
		Blocks: st.Blocks, Bfree: st.FreeBlocks, Bavail: st.FreeBlocks, Files: st.Inodes, Ffree: st.FreeInodes,
	}
}

// timeOf decodes one of the times of utimensat. It returns nil for one that is to stay.
func (s *Session) timeOf(times *[2]syscall.Timespec, i int) *time.Time {
	const utimeNow, utimeOmit = 1<<30 - 1, 1<<30 - 2
	var t time.Time
	switch {
	case times == nil || times[i].Nsec == utimeNow:
		t = s.env.Now()
	case times[i].Nsec == utimeOmit:
		return nil
	default:
		t = time.Unix(times[i].Unix())
	}
	return &t
}

// bytesAt returns the buffer whose address is argument i and whose length is the next.
func bytesAt(c Call, i int) []byte {
	if c.Int(i+1) == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(c.Pointer(i)), c.Int(i+1))
}

// stringAt returns a copy of the C string whose address is argument i.
func stringAt(c Call, i int) string {
	p, n := c.Pointer(i), 0
	for p != nil && *(*byte)(unsafe.Add(p, n)) != 0 {
		n++
	}
	return string(unsafe.Slice((*byte)(p), n))
}
