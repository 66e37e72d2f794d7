//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"
)

// seekable is a file with a position.
type seekable interface {
	file
	seek(offset, whence int) (int, syscall.Errno)
	readAt(b []byte, at int) (int, syscall.Errno)
}

func (d *description) blocks() bool { return d.flags&syscall.O_NONBLOCK == 0 }

// buffer and vector return the memory that arguments 1 and 2 describe.
func (t *thread) buffer() segments { return segments{{t.Args[1], t.Args[2]}} }
func (t *thread) vector() segments { return t.segments(t.Args[1], t.int(2)) }

func (t *thread) read(d *description) result {
	t.learnTransfer(reading, d)
	return t.readInto(d, t.buffer())
}

func (t *thread) readv(d *description) result { return t.readInto(d, t.vector()) }

func (t *thread) write(d *description) result {
	t.learnTransfer(writing, d)
	return t.writeFrom(d, t.buffer())
}

func (t *thread) writev(d *description) result { return t.writeFrom(d, t.vector()) }

// scratch returns memory that is valid until the next call of scratch.
func (h *host) scratch(size int) []byte {
	if size > len(h.spare) {
		h.spare = make([]byte, size)
	}
	return h.spare[:size]
}

// fill makes one attempt to read.
func (t *thread) fill(to segments, read func([]byte) (int, syscall.Errno)) result {
	b := t.host.scratch(to.size())
	n, errno := read(b)
	t.scatter(to, b[:min(n, len(b))])
	return count(n, errno)
}

// untilReady repeats an attempt while it fails with EAGAIN, if the call blocks and until the deadline.
func (t *thread) untilReady(blocks bool, deadline int64, attempt func() result) result {
	if !blocks {
		return attempt()
	}
	w := wait{deadline: deadline, late: fail(syscall.EAGAIN), interrupted: restarts, attempt: func() result {
		if r := attempt(); r != fail(syscall.EAGAIN) {
			return r
		}
		return blocked
	}}
	if deadline != never {
		w.interrupted = interrupts
	}
	return t.retry(w)
}

func (t *thread) readInto(d *description, to segments) result {
	if s, ok := d.file.(*socketFile); ok {
		return t.receive(d, s, message{data: to}, 0)
	}
	if f, ok := d.file.(*terminalFile); ok && !f.master {
		return t.readTerminal(d, f, to)
	}
	if f, ok := d.file.(*signalFile); ok {
		return t.untilReady(d.blocks(), never, func() result { return t.readSignals(f) })
	}
	if d.flags&syscall.O_ACCMODE == syscall.O_WRONLY {
		return fail(syscall.EBADF)
	}
	return t.untilReady(d.blocks(), never, func() result { return t.fill(to, d.read) })
}

func (t *thread) writeFrom(d *description, from segments) result {
	if _, onDisk := d.file.(*diskFile); onDisk {
		return t.writeBytes(d, t.borrow(from))
	}
	return t.writeBytes(d, t.gather(from))
}

func (t *thread) writeBytes(d *description, b []byte) result {
	if t.faulted || d.flags&syscall.O_ACCMODE == syscall.O_RDONLY {
		return fail(syscall.EBADF)
	}
	t.noteWrite(d, b)
	switch f := d.file.(type) {
	case *socketFile:
		return t.transmit(d, f, &outgoing{data: b}, 0)
	case *diskFile:
		return t.writeToDisk(f, b, func() (int, syscall.Errno) { return f.Write(b) })
	}
	return t.writeAll(b, d.blocks(), never, true, func(b []byte) (int, syscall.Errno) { return d.write(t, b) })
}

// writeAll writes until all is written if the call blocks. After a part, an error or a signal only makes the write short.
func (t *thread) writeAll(b []byte, blocks bool, deadline int64, raisesSIGPIPE bool, write func([]byte) (int, syscall.Errno)) result {
	written := 0
	short := func(otherwise result) result {
		if written > 0 {
			return result(written)
		}
		return otherwise
	}
	attempt := func() result {
		n, errno := write(b[written:])
		for written += n; errno == 0 && n > 0 && written < len(b); written += n {
			n, errno = write(b[written:])
		}
		switch {
		case errno == syscall.EAGAIN && blocks && t.host.now() < deadline:
			return blocked
		case errno == syscall.EPIPE && raisesSIGPIPE:
			t.signal(syscall.SIGPIPE)
		}
		return short(fail(errno))
	}
	if r := attempt(); r != blocked {
		return r
	}
	return t.block(wait{attempt: attempt, deadline: deadline, late: fail(syscall.EAGAIN), interrupted: func() result { return short(restart) }})
}

func (t *thread) lseek(_ *description, f seekable) result { return count(f.seek(t.long(1), t.int(2))) }

func (t *thread) pread(_ *description, f seekable) result  { return t.readAt(f, t.buffer()) }
func (t *thread) preadv(_ *description, f seekable) result { return t.readAt(f, t.vector()) }

func (t *thread) readAt(f seekable, to segments) result {
	if t.long(3) < 0 {
		return fail(syscall.EINVAL)
	}
	return t.fill(to, func(b []byte) (int, syscall.Errno) { return f.readAt(b, t.long(3)) })
}

func (t *thread) fstat(d *description) result { return store(t, t.Args[1], t.withOwner(d.stat())) }
