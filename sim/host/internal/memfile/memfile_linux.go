//go:build amd64 || arm64

package memfile

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Set is the memory files of one incarnation. The zero value is empty.
type Set struct {
	// New, if set, stands in for the function of that name.
	New func() (Memory, syscall.Errno)

	all []*File
}

// File is the mirror of a simulated file.
type File struct {
	Memory
	// File is a description of the simulated file that stays open, for msync.
	File *fs.File

	writable bool // it has had a shared, writable mapping, so it may hold stores
}

// Map makes the checks of mmap, and returns the memory file to map in place of f.
func (s *Set) Map(f *fs.File, prot, flags int) (*File, syscall.Errno) {
	shared := flags&syscall.MAP_SHARED != 0
	switch {
	case f.Flags()&fs.PathOnly != 0:
		return nil, syscall.EBADF
	case !f.Readable() || shared && prot&syscall.PROT_WRITE != 0 && !f.Writable():
		return nil, syscall.EACCES
	case f.Stat().IsDir():
		return nil, syscall.ENODEV
	}
	if seals, _ := f.Seals(); shared && prot&syscall.PROT_WRITE != 0 && seals&(fs.SealWrite|fs.SealFutureWrite) != 0 {
		return nil, syscall.EPERM
	}
	if errno := f.CopyUp(); errno != 0 {
		return nil, errno
	}
	m, ok := f.Mirror().(*File)
	if !ok {
		var errno syscall.Errno
		if m, errno = s.create(); errno != 0 {
			return nil, errno
		}
		m.File, s.all = f.Reopen(), append(s.all, m)
		f.SetMirror(m)
	}
	if shared {
		m.Protect(prot)
	}
	return m, 0
}

// ByInode returns the memory file with a real inode number, as /proc/PID/maps shows it, or nil.
func (s *Set) ByInode(inode uint64) *File {
	for _, m := range s.all {
		if m.Inode() == inode {
			return m
		}
	}
	return nil
}

// Close frees the memory, also of mappings that are left. The incarnation must have ended.
func (s *Set) Close() {
	for _, m := range s.all {
		m.Close()
	}
	s.all = nil
}

func (s *Set) create() (*File, syscall.Errno) {
	create := s.New
	if create == nil {
		create = New
	}
	m, errno := create()
	return &File{Memory: m}, errno
}

// Protect notes the protection of a shared mapping. Only a file that has been writable is searched for stores.
func (m *File) Protect(prot int) { m.writable = m.writable || prot&syscall.PROT_WRITE != 0 }

// Stores implements fs.Mirror.
func (m *File) Stores(from, to int, visit func(b []byte, at int)) {
	if m.writable {
		m.Memory.Stores(from, to, visit)
	}
}
