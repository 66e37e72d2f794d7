//go:build linux && (amd64 || arm64)

package tape

import (
	"fmt"
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
)

// Templates have memory files mapped. So a snapshot keeps the files that were open, and lends them to each run that it
// restores, with their content reset. No mapping has to be replaced, and no inode changes.

// memory implements memfile.Memory.
type memory struct {
	session *Session
	number  uint64 // in the session, from 1
	fd      int
	inode   uint64
	real    memfile.Memory // nil if it is closed, or will be before the tape ends
	saved   *savedFile     // nil unless it is a snapshot's
}

type savedFile struct {
	of      *snapshot
	real    memfile.Memory
	size    int
	content []extent
	// private says that a template has a private mapping of it. That loses its own changes to what is truncated.
	private bool
	// borrowed says that it is an ancestor's.
	borrowed bool
}

type extent struct {
	at    int
	bytes []byte
}

// NewMemory is memfile.New.
func (s *Session) NewMemory() (memfile.Memory, syscall.Errno) {
	if !s.taping() {
		return memfile.New()
	}
	m, errno := &memory{session: s, number: uint64(len(s.files) + 1)}, syscall.Errno(0)
	if s.ask("memory file") {
		if m.real, errno = memfile.New(); errno != 0 {
			s.refuse("a memory file: " + errno.Error())
			return nil, errno
		}
		m.fd, m.inode = m.real.Fd(), m.real.Inode()
	} else if m.fd = -1 - int(m.number); s.is(playing) && s.snapshot.files[len(s.files)] != nil {
		m.saved = s.snapshot.files[len(s.files)]
		m.real, m.fd = m.saved.real, m.saved.real.Fd()
	}
	keep(s, &m.inode)
	s.files = append(s.files, m)
	return m, 0
}

// fileNumber returns the number of the open memory file with a descriptor, or 0.
func (s *Session) fileNumber(fd int) uint64 {
	for i := 0; s.taping() && i < len(s.files); i++ {
		if s.files[i].fd == fd {
			return s.files[i].number
		}
	}
	return 0
}

func (m *memory) Fd() int       { return m.fd }
func (m *memory) Inode() uint64 { return m.inode }

func (m *memory) Write(b []byte, at int) {
	if m.session.ask("write file", m.number, m.session.sumOfBytes(b), uint64(at)) && m.real != nil {
		m.real.Write(b, at)
	}
}

func (m *memory) Resize(size int) {
	if m.session.ask("resize file", m.number, uint64(size)) && m.real != nil {
		if f := m.saved; f != nil && f.private && size < f.size {
			f.of.spoiled = true
		}
		m.real.Resize(size)
	}
}

func (m *memory) Stores(from, to int, visit func(b []byte, at int)) {
	s := m.session
	if s.ask("read file", m.number, uint64(from), uint64(to)) {
		if m.real != nil {
			m.real.Stores(from, to, func(b []byte, at int) {
				keepExtent(s, extent{at, b})
				visit(b, at)
			})
		}
		keepExtent(s, extent{})
		return
	}
	for e := keepExtent(s, extent{}); len(e.bytes) > 0; e = keepExtent(s, extent{}) {
		visit(e.bytes, e.at)
	}
}

func keepExtent(s *Session, e extent) extent {
	keep(s, &e.at)
	keepAll(s, &e.bytes)
	return e
}

func (m *memory) Close() {
	if m.session.ask("close file", m.number); m.real != nil && m.saved == nil {
		m.real.Close()
	}
	m.real, m.fd = nil, -1
}

// save returns nil if the file is closed.
func (m *memory) save(x *snapshot, private bool) *savedFile {
	if m.real == nil {
		return nil
	}
	var st syscall.Stat_t
	syscall.Fstat(m.fd, &st) // it cannot fail for an open descriptor
	f := &savedFile{of: x, real: m.real, size: int(st.Size), private: private, borrowed: m.saved != nil}
	m.real.Stores(0, f.size, func(b []byte, at int) {
		f.content, x.memory = append(f.content, extent{at, slices.Clone(b)}), x.memory+int64(len(b))
	})
	return f
}

// resetFiles punches holes where truncating would seem natural, because that spares private mappings. Writing alone
// would not do: only new pages make the kernel clean the instruction cache for code that is mapped from them.
func (x *snapshot) resetFiles() error {
	const keepSize, punchHole = 1, 2
	for _, f := range x.files {
		if f == nil {
			continue
		}
		f.real.Resize(f.size)
		if err := syscall.Fallocate(f.real.Fd(), keepSize|punchHole, 0, math.MaxInt64>>1); err != nil {
			return fmt.Errorf("emptying a memory file: %w", err)
		}
		for _, e := range f.content {
			f.real.Write(e.bytes, e.at)
		}
	}
	return nil
}
