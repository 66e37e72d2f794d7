package fs

import "syscall"

// The seals of an anonymous file.
const (
	SealSeals = 1 << iota
	SealShrink
	SealGrow
	SealWrite
	SealFutureWrite
	sealExecute
)

// OpenAnonymous is memfd_create: it makes a file that can never get a name.
func (m *Mount) OpenAnonymous(name string, sealable bool) *File {
	n := m.newNode(regular, 0o777)
	if n.parent, n.name, n.anonymous = m.disk.top, "memfd:"+name, true; !sealable {
		n.seals = SealSeals
	}
	return m.newFile(n.lastEntry(), ReadWrite)
}

// Seals is F_GET_SEALS.
func (f *File) Seals() (int, syscall.Errno) {
	if !f.node.anonymous {
		return 0, syscall.EINVAL
	}
	return f.node.seals, 0
}

// AddSeals is F_ADD_SEALS. It does not look for mappings through which the file can still be written.
func (f *File) AddSeals(seals int) syscall.Errno {
	switch {
	case !f.node.anonymous || seals >= sealExecute<<1:
		return syscall.EINVAL
	case !f.Writable() || f.node.seals&SealSeals != 0:
		return syscall.EPERM
	}
	f.node.seals |= seals
	return 0
}

// sealed reports whether seals forbid a call that leaves the file with a size, and perhaps writes to it.
func (n *node) sealed(size int, writes bool) bool {
	return writes && n.seals&(SealWrite|SealFutureWrite) != 0 || size < n.size && n.seals&SealShrink != 0 || size > n.size && n.seals&SealGrow != 0
}
