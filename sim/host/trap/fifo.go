//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// fifo is the pipe behind a name, while that is open.
type fifo struct {
	pipe
	at               inode
	readers, writers fifoSide
}

// fifoSide counts the descriptions of one direction.
type fifoSide struct{ open, ever int }

// fifoFile is an open FIFO. It may be both ends.
type fifoFile struct {
	*fifo
	named         *diskFile
	reads, writes bool
	writersBefore int // that had come and gone when it was opened
}

func mknod(a pathArg) handler {
	return modify(a, always(fs.AtNoFollow), true, func(t *thread, at location) syscall.Errno {
		mode := t.int(a.index + 1)
		return at.mount.MakeNode(at.dir, at.path, uint32(mode&syscall.S_IFMT)|t.permissions(mode))
	})
}

// openFIFO waits for the other end, unless the flags say not to. The descriptor exists meanwhile, so it ends with the process.
func (t *thread) openFIFO(named *diskFile, flags int) result {
	f := &fifoFile{fifo: t.host.fifoOf(named), named: named, reads: named.Readable(), writes: named.Writable()}
	f.writersBefore = f.writers.ever - f.writers.open
	f.count(1)
	other := &f.writers
	if f.writes {
		other = &f.readers
	}
	fd, before := t.process.open(f, flags), other.ever
	switch {
	case fd < 0 || other.open > 0 || f.reads && flags&syscall.O_NONBLOCK != 0:
		return fd
	case flags&syscall.O_NONBLOCK != 0:
		t.process.close(int(fd))
		return fail(syscall.ENXIO)
	}
	attempt := func() result {
		if other.ever == before {
			return blocked
		}
		return fd
	}
	return t.block(wait{deadline: never, attempt: attempt, interrupted: func() result {
		t.process.close(int(fd))
		return restart
	}})
}

func (h *host) fifoOf(f *diskFile) *fifo {
	at := inode{f.Mount(), f.Stat().Inode}
	if h.fifos == nil {
		h.fifos = map[inode]*fifo{}
	}
	if h.fifos[at] == nil {
		h.fifos[at] = &fifo{pipe: pipe{host: h, edge: 1}, at: at}
	}
	return h.fifos[at]
}

// count notes that the file has been opened, or with -1 closed.
func (f *fifoFile) count(by int) {
	if f.reads {
		f.readers = fifoSide{f.readers.open + by, f.readers.ever + max(by, 0)}
	}
	if f.writes {
		f.writers = fifoSide{f.writers.open + by, f.writers.ever + max(by, 0)}
	}
	f.noReader, f.noWriter = f.readers.open == 0, f.writers.open == 0
	f.changed()
}

func (f *fifoFile) end() pipeEnd                       { return pipeEnd{pipe: &f.pipe} }
func (f *fifoFile) name() string                       { return f.named.name() }
func (f *fifoFile) stat() syscall.Stat_t               { return f.named.stat() }
func (f *fifoFile) Pending() (int, syscall.Errno)      { return f.end().Pending() }
func (f *fifoFile) read(b []byte) (int, syscall.Errno) { return pipeReader{f.end()}.read(b) }

func (f *fifoFile) write(t *thread, b []byte) (int, syscall.Errno) {
	return pipeWriter{f.end()}.write(t, b)
}

// ready reports no hang-up to a reader that has not had a writer yet.
func (f *fifoFile) ready() (events uint32, edge uint64) {
	if f.reads {
		events = bitIf(len(f.data) > 0, pollIn) | bitIf(f.noWriter && f.writers.ever > f.writersBefore, pollHup)
	}
	if f.writes {
		out, _ := pipeWriter{f.end()}.ready()
		events |= out
	}
	return events, f.edge
}

func (f *fifoFile) close() {
	if f.count(-1); f.noReader && f.noWriter {
		delete(f.host.fifos, f.at)
	}
	f.named.close()
}
