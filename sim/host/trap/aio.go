//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// Linux's asynchronous I/O, which InnoDB uses through libaio. As on a file system that buffers, a request reads or writes
// when it is submitted. Only its sync completes later.

// aioContext is what io_setup makes.
type aioContext struct {
	process   *process
	id        uint64
	completed []aioEvent
}

// aioRequest is struct iocb.
type aioRequest struct {
	data            uint64
	_, writeFlags   uint32
	operation, _    uint16
	fd              int32
	address, length uint64
	offset          int64
	_               uint64
	flags           uint32
	eventFD         int32
}

// aioEvent is struct io_event.
type aioEvent struct {
	data, request uint64
	result        result
	_             int64
}

const aioRead, aioWrite, aioSync, aioDataSync, aioReadVector, aioWriteVector = 0, 1, 2, 3, 7, 8

// ioSetup returns an id that is the address of zeros: libaio looks there for a ring of events, and makes a call if there is none.
func (t *thread) ioSetup() result {
	const maxContexts, headerSize = 128, 32
	h := t.host
	if t.int(0) <= 0 || load[uint64](t, t.Args[1]) != 0 {
		return fail(syscall.EINVAL)
	}
	h.contexts = slices.DeleteFunc(h.contexts, func(c *aioContext) bool { return c.process.ended })
	for i := range uint64(maxContexts) {
		if id := child.EmptyAddress + i*headerSize; t.context(id) == nil {
			h.contexts = append(h.contexts, &aioContext{process: t.process, id: id})
			return store(t, t.Args[1], id)
		}
	}
	return fail(syscall.EAGAIN)
}

func (t *thread) context(id uint64) *aioContext {
	for _, c := range t.host.contexts {
		if c.id == id && c.process == t.process {
			return c
		}
	}
	return nil
}

func onContext(handle func(*thread, *aioContext) result) handler {
	return func(t *thread) result {
		if c := t.context(t.Args[0]); c != nil {
			return handle(t, c)
		}
		return fail(syscall.EINVAL)
	}
}

func (t *thread) ioDestroy(c *aioContext) result {
	t.host.contexts = slices.DeleteFunc(t.host.contexts, func(o *aioContext) bool { return o == c })
	t.host.changed()
	return 0
}

func (t *thread) ioSubmit(c *aioContext) result {
	const maxRequests = 1 << 16
	if t.long(1) < 0 {
		return fail(syscall.EINVAL)
	}
	addresses := loadAll[uint64](t, t.Args[2], min(t.long(1), maxRequests))
	submit := func() result {
		for i, address := range addresses {
			if errno := t.submit(c, address); errno != 0 && i == 0 {
				return fail(errno)
			} else if errno != 0 {
				return result(i)
			}
		}
		return result(len(addresses))
	}
	changesDisk := func(address uint64) bool {
		q := load[aioRequest](t, address)
		f := t.process.diskFile(int(q.fd))
		return f != nil && f.Mount() == t.host.disk && q.operation != aioRead && q.operation != aioReadVector
	}
	if slices.ContainsFunc(addresses, changesDisk) {
		return t.atPoint(fault.OnDiskCall, "", submit)
	}
	return submit()
}

func (t *thread) submit(c *aioContext, address uint64) syscall.Errno {
	const signalsEventFD = 1
	h, q := t.host, load[aioRequest](t, address)
	var signaled *counter
	if d, open := t.process.descriptors[int(q.eventFD)]; open && q.flags&signalsEventFD != 0 {
		signaled, _ = d.file.(*counter)
	}
	r, s, errno := t.perform(q)
	if errno != 0 {
		return errno
	}
	complete := func(uint64) {
		if s != nil {
			r = cmp.Or(fail(s.Finish()), r)
		}
		c.completed = append(c.completed, aioEvent{data: q.data, request: address, result: r})
		if h.changed(); signaled != nil {
			signaled.add(1)
		}
	}
	if s == nil || s.Took == 0 {
		complete(1)
	} else {
		h.arm(&timer{expire: complete}, setting{value: spanOf(int64(s.Took), nanos)}, nanos, h.mono)
	}
	return 0
}

// perform returns the result of a request and the sync that it waits for, or why it is not accepted.
func (t *thread) perform(q aioRequest) (r result, s *fs.Sync, rejected syscall.Errno) {
	const dataSync, sync = 2, 4 // flags of pwritev2
	f, memory := t.process.diskFile(int(q.fd)), segments{{q.address, q.length}}
	if q.operation == aioReadVector || q.operation == aioWriteVector {
		memory = t.segments(q.address, int(q.length))
	}
	reads, writes := q.operation == aioRead || q.operation == aioReadVector, q.operation == aioWrite || q.operation == aioWriteVector
	switch {
	case f == nil || reads && !f.Readable() || writes && !f.Writable():
		return 0, nil, syscall.EBADF
	case q.offset < 0:
	case reads:
		return t.fill(memory, func(b []byte) (int, syscall.Errno) { return f.ReadAt(b, int(q.offset)) }), nil, 0
	case writes:
		b := t.gather(memory)
		if t.faulted {
			return 0, nil, syscall.EFAULT
		}
		r = count(f.WriteAt(b, int(q.offset)))
		s, _ = f.BeginWriteSync(int(bitIf(q.writeFlags&dataSync != 0, syscall.O_DSYNC) | bitIf(q.writeFlags&sync != 0, syscall.O_SYNC)))
		return r, s, 0
	case q.operation == aioDataSync:
		s, rejected = f.BeginDataSync()
		return 0, s, rejected
	case q.operation == aioSync:
		s, rejected = f.BeginSync()
		return 0, s, rejected
	}
	return 0, nil, syscall.EINVAL
}

func (t *thread) ioGetEvents(c *aioContext) result {
	least, most, deadline := t.long(1), t.long(2), t.after(t.Args[4], nanos)
	if least < 0 || least > most {
		return fail(syscall.EINVAL)
	}
	expired := deadline <= t.host.now()
	return t.retry(wait{deadline: deadline, interrupted: interrupts, attempt: func() result {
		switch {
		case t.context(c.id) != c:
			return fail(syscall.EINVAL)
		case len(c.completed) < least && !expired && t.host.mono < deadline:
			return blocked
		}
		n := min(len(c.completed), most)
		t.put(t.Args[3], child.Bytes(c.completed[:n]))
		c.completed = c.completed[n:]
		return result(n)
	}})
}
