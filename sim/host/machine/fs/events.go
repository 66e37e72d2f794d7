package fs

import (
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Caller is the place in a program that made a request. Site is called only if the history shows the request.
type Caller interface{ Site() *history.Site }

// request is a call that changes or syncs the disk.
type request struct {
	op             history.DiskOp
	at             clock.Instant
	path, to       string // path is empty while the request is kept with its file
	offset, length int
	caller         Caller // nil: unknown
	mark           int    // of the file's medium before the request
}

func (m *Mount) request(op history.DiskOp, offset, length int) request {
	return request{op: op, at: m.env.Elapsed(), offset: offset, length: length, caller: m.caller()}
}

func (m *Mount) caller() Caller {
	if m.env.Caller == nil || m.disk.trace == nil {
		return nil
	}
	return m.env.Caller()
}

// resizes reports whether the request changes only the size.
func (r request) resizes() bool { return r.op == history.DiskTruncate }

func (r request) event() history.DiskEvent {
	e := history.DiskEvent{At: r.at, Op: r.op, Path: r.path, To: r.to, Offset: int64(r.offset), Length: int64(r.length)}
	if r.caller != nil {
		e.Site = r.caller.Site()
	}
	return e
}

// MaxEvents is how many of its latest requests a disk keeps for the history.
const MaxEvents = 2000

// trace is a ring of the latest requests.
type trace struct {
	ring   []*traced
	oldest int
	reads  []*traced // beside the ring, which the writes after a restart may soon fill
}

type traced struct {
	request
	errno syscall.Errno
	took  time.Duration
}

// KeepEvents makes the disk keep its requests for Events, and note who made each. That changes nothing that a process can see.
func (d *Disk) KeepEvents() { d.trace = &trace{} }

// record keeps a request, which is about a node unless it has its path. It returns nil if events are not kept.
func (d *Disk) record(r request, about *node, errno syscall.Errno) *traced {
	t := d.trace
	if t == nil {
		return nil
	}
	if about != nil {
		r.path = about.path()
	}
	e := &traced{request: r, errno: errno}
	if len(t.ring) < MaxEvents {
		t.ring = append(t.ring, e)
	} else {
		t.ring[t.oldest], t.oldest = e, (t.oldest+1)%MaxEvents
	}
	return e
}

// What an incarnation reads first is what it recovers from.
const (
	recoveryFiles = 32
	recoveryTime  = time.Second
)

// fileRead is the one event for all reads of a file.
type fileRead struct {
	of *node
	*traced
}

func (m *Mount) recordRead(of *node, at, n int) {
	if m.disk == nil || m.disk.trace == nil {
		return
	}
	now := m.env.Elapsed()
	if len(m.reads) > 0 && now.Sub(m.reads[0].at) > recoveryTime {
		return
	}
	if i := slices.IndexFunc(m.reads, func(r fileRead) bool { return r.of == of }); i >= 0 {
		r := m.reads[i]
		end := max(r.offset+r.length, at+n)
		r.offset = min(r.offset, at)
		r.length = end - r.offset
	} else if len(m.reads) < recoveryFiles {
		e := &traced{request: request{op: history.DiskRead, at: now, path: of.path(), offset: at, length: n}}
		m.reads, m.disk.trace.reads = append(m.reads, fileRead{of, e}), append(m.disk.trace.reads, e)
	}
}

// Events returns the first reads of each incarnation, and then the latest other requests since KeepEvents, oldest first.
func (d *Disk) Events() (all []history.DiskEvent) {
	if d.trace == nil {
		return nil
	}
	for _, t := range slices.Concat(d.trace.reads, d.trace.ring[d.trace.oldest:], d.trace.ring[:d.trace.oldest]) {
		e := t.event()
		if e.Took = t.took; t.errno != 0 {
			e.Error = t.errno.Error()
		}
		all = append(all, e)
	}
	return all
}
