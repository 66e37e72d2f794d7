package inotify

import (
	"encoding/binary"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// The flags of a watch.
const (
	OnlyDirectory = 0x1000000
	NoFollow      = 0x2000000
	onlyNew       = 0x10000000
	addToMask     = 0x20000000
	oneShot       = 0x80000000
)

// Events that no file system reports.
const overflowed, ignored = 0x4000, 0x8000

const (
	allEvents  = 0xfff
	headerSize = 16
	maxQueued  = 16384 // Linux's default of max_queued_events
)

// Instance is what inotify_init makes. The zero value has no watches.
type Instance struct {
	watches []watch
	lastID  int32
	queue   []event
}

// Target is a file of a host.
type Target struct {
	Mount *fs.Mount
	Inode uint64
}

type watch struct {
	Target
	id   int32
	mask uint32
}

type event struct {
	watch        int32
	mask, cookie uint32
	name         string
}

// size is that of its struct inotify_event, whose name is padded with zeros.
func (e event) size() int {
	if e.name == "" {
		return headerSize
	}
	return headerSize + (len(e.name)+headerSize)/headerSize*headerSize
}

// Watch is inotify_add_watch.
func (in *Instance) Watch(t Target, mask uint32) (id int, errno syscall.Errno) {
	i := slices.IndexFunc(in.watches, func(w watch) bool { return w.Target == t })
	switch {
	case mask == 0 || mask&(onlyNew|addToMask) == onlyNew|addToMask:
		return 0, syscall.EINVAL
	case i < 0:
		in.lastID++
		in.watches = append(in.watches, watch{t, in.lastID, mask})
		return int(in.lastID), 0
	case mask&onlyNew != 0:
		return 0, syscall.EEXIST
	case mask&addToMask != 0:
		mask |= in.watches[i].mask
	}
	in.watches[i].mask = mask
	return int(in.watches[i].id), 0
}

// Unwatch is inotify_rm_watch.
func (in *Instance) Unwatch(id int32) syscall.Errno {
	i := slices.IndexFunc(in.watches, func(w watch) bool { return w.id == id })
	if i < 0 {
		return syscall.EINVAL
	}
	in.watches = slices.Delete(in.watches, i, i+1)
	in.add(event{watch: id, mask: ignored})
	return 0
}

// Notify takes a notice of a file system, and reports whether there is something new to read.
func (in *Instance) Notify(m *fs.Mount, n fs.Notice) bool {
	i := slices.IndexFunc(in.watches, func(w watch) bool { return w.Target == Target{m, n.Inode} })
	if i < 0 {
		return false
	}
	w, before := in.watches[i], len(in.queue)
	wanted := w.mask&n.What&allEvents != 0
	if wanted {
		in.add(event{w.id, n.What, n.Cookie, n.Name})
	}
	if n.What == fs.SelfDeleted || wanted && w.mask&oneShot != 0 {
		in.Unwatch(w.id)
	}
	return len(in.queue) > before
}

// add merges an event with an equal one before it, as Linux does.
func (in *Instance) add(e event) {
	if len(in.queue) >= maxQueued {
		e = event{watch: -1, mask: overflowed}
	}
	if len(in.queue) == 0 || in.queue[len(in.queue)-1] != e {
		in.queue = append(in.queue, e)
	}
}

// HasEvents reports whether Read would find one.
func (in *Instance) HasEvents() bool { return len(in.queue) > 0 }

// Pending is FIONREAD.
func (in *Instance) Pending() (bytes int, errno syscall.Errno) {
	for _, e := range in.queue {
		bytes += e.size()
	}
	return bytes, 0
}

// Read takes as many whole events as fit.
func (in *Instance) Read(b []byte) (n int, errno syscall.Errno) {
	switch {
	case len(in.queue) == 0:
		return 0, syscall.EAGAIN
	case in.queue[0].size() > len(b):
		return 0, syscall.EINVAL
	}
	for ; len(in.queue) > 0 && n+in.queue[0].size() <= len(b); in.queue = in.queue[1:] {
		e := in.queue[0]
		record := b[n : n+e.size()]
		clear(record)
		for i, field := range []uint32{uint32(e.watch), e.mask, e.cookie, uint32(len(record) - headerSize)} {
			binary.LittleEndian.PutUint32(record[4*i:], field)
		}
		copy(record[headerSize:], e.name)
		n += len(record)
	}
	return n, 0
}
