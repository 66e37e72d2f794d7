//go:build linux && (amd64 || arm64)

package trap

import (
	"encoding/binary"
	"syscall"
)

const (
	pipeSize   = 64 << 10
	pipeAtomic = 4096 // PIPE_BUF
)

// pipe is the buffer between a reader and a writer.
type pipe struct {
	host               *host
	data               []byte
	noReader, noWriter bool
	edge, inode        uint64
}

func (p *pipe) changed() {
	p.edge++
	p.host.changed()
}

// pipeEnd is what both ends share.
type pipeEnd struct {
	inert
	*pipe
}

func (e pipeEnd) stat() syscall.Stat_t          { return statWithInode(syscall.S_IFIFO|0o600, e.inode) }
func (e pipeEnd) Pending() (int, syscall.Errno) { return len(e.data), 0 }

type (
	pipeReader struct{ pipeEnd }
	pipeWriter struct{ pipeEnd }
)

func (t *thread) pipe() result  { return t.newPipe(0) }
func (t *thread) pipe2() result { return t.newPipe(t.int(1)) }

func (t *thread) newPipe(flags int) result {
	end := pipeEnd{pipe: &pipe{host: t.host, edge: 1, inode: t.host.newInode()}}
	return t.openPair(t.Args[0], pipeReader{end}, pipeWriter{end}, flags|syscall.O_RDONLY, flags|syscall.O_WRONLY)
}

// openPair opens two files, and stores their descriptors at an address.
func (t *thread) openPair(address uint64, a, b file, flagsOfA, flagsOfB int) result {
	first, second := t.process.open(a, flagsOfA), t.process.open(b, flagsOfB)
	if second < 0 {
		t.process.close(int(first))
		return second
	}
	return store(t, address, [2]int32{int32(first), int32(second)})
}

func (r pipeReader) read(b []byte) (int, syscall.Errno) {
	if len(r.data) == 0 && len(b) > 0 && !r.noWriter {
		return 0, syscall.EAGAIN
	}
	n := copy(b, r.data)
	r.data = r.data[n:]
	r.changed()
	return n, 0
}

func (r pipeReader) ready() (uint32, uint64) {
	return bitIf(len(r.data) > 0, pollIn) | bitIf(r.noWriter, pollHup), r.edge
}

func (r pipeReader) close() {
	r.noReader = true
	r.changed()
}

func (w pipeWriter) write(_ *thread, b []byte) (int, syscall.Errno) {
	n := min(len(b), pipeSize-len(w.data))
	switch {
	case w.noReader:
		return 0, syscall.EPIPE
	case n < len(b) && (n == 0 || len(b) <= pipeAtomic):
		return 0, syscall.EAGAIN
	}
	w.data = append(w.data, b[:n]...)
	w.changed()
	return n, 0
}

func (w pipeWriter) ready() (uint32, uint64) {
	return bitIf(pipeSize-len(w.data) >= pipeAtomic, pollOut) | bitIf(w.noReader, pollErr), w.edge
}

func (w pipeWriter) close() {
	w.noWriter = true
	w.changed()
}

// counter is an eventfd, or with a timer a timerfd.
type counter struct {
	inert
	host      *host
	value     uint64
	semaphore bool
	edge      uint64

	timer *timer
	clock int
}

const counterFlags = syscall.O_NONBLOCK | syscall.O_CLOEXEC

func (t *thread) eventfd() result {
	return t.process.open(&counter{host: t.host, value: uint64(uint32(t.Args[0])), edge: 1}, syscall.O_RDWR)
}

func (t *thread) eventfd2() result {
	const semaphore = 1
	c := &counter{host: t.host, value: uint64(uint32(t.Args[0])), semaphore: t.has(1, semaphore), edge: 1}
	return t.process.open(c, syscall.O_RDWR|t.int(1)&counterFlags)
}

func (t *thread) timerfdCreate() result {
	c := &counter{host: t.host, clock: t.int(0), edge: 1}
	c.timer = &timer{expire: c.add}
	return t.process.open(c, syscall.O_RDONLY|t.int(1)&counterFlags)
}

func (t *thread) timerfdSettime(_ *description, c *counter) result {
	h, from := t.host, t.host.now()
	if c.timer == nil {
		return fail(syscall.EINVAL)
	}
	if t.has(1, absoluteTime) {
		from = -h.offset(c.clock)
	}
	storeOptional(t, t.Args[3], h.setting(c.timer, nanos))
	c.value = 0
	h.arm(c.timer, load[setting](t, t.Args[2]), nanos, from)
	return 0
}

func (t *thread) timerfdGettime(_ *description, c *counter) result {
	if c.timer == nil {
		return fail(syscall.EINVAL)
	}
	return store(t, t.Args[1], t.host.setting(c.timer, nanos))
}

func (c *counter) add(n uint64) {
	c.value += n
	c.edge++
	c.host.changed()
}

func (c *counter) read(b []byte) (int, syscall.Errno) {
	taken := c.value
	switch {
	case len(b) < 8:
		return 0, syscall.EINVAL
	case taken == 0:
		return 0, syscall.EAGAIN
	case c.semaphore:
		taken = 1
	}
	c.value -= taken
	binary.LittleEndian.PutUint64(b, taken)
	return 8, 0
}

func (c *counter) write(_ *thread, b []byte) (int, syscall.Errno) {
	if len(b) != 8 {
		return 0, syscall.EINVAL
	}
	c.add(binary.LittleEndian.Uint64(b))
	return 8, 0
}

func (c *counter) ready() (uint32, uint64) {
	return bitIf(c.value > 0, pollIn) | bitIf(c.timer == nil, pollOut), c.edge
}

func (c *counter) close() {
	if c.timer != nil {
		c.host.arm(c.timer, setting{}, nanos, 0)
	}
}
