package fs

import (
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Sync is a sync that is under way. The front end lets Took pass, and then calls Finish.
// It covers what had been done when it began.
type Sync struct {
	Took  time.Duration
	Dirty bool // it has something to write

	mount    *Mount
	disk     *Disk
	file     *File // nil: the whole disk
	from, to int   // whole pages
	data     []marked
	names    int // the last change in the journal that it covers
	direct   int // the last write in the device's cache that it covers
	key      rng.Key
	event    *traced
}

// marked is a file as of a mark.
type marked struct {
	node *node
	mark int
}

// Scope is the metadata of a file that a sync makes durable.
type Scope uint8

// The scopes.
const (
	AllMetadata Scope = iota // fsync and O_SYNC
	DataOnly                 // fdatasync, O_DSYNC and msync: only what is needed to read the data, which a rename is not
)

// BeginSync begins fsync.
func (f *File) BeginSync() (*Sync, syscall.Errno) { return f.beginWholeSync(AllMetadata) }

// BeginDataSync begins fdatasync.
func (f *File) BeginDataSync() (*Sync, syscall.Errno) { return f.beginWholeSync(DataOnly) }

func (f *File) beginWholeSync(scope Scope) (*Sync, syscall.Errno) {
	if f.flags&PathOnly != 0 {
		return nil, syscall.EBADF
	}
	return f.beginSync(scope, 0, maxSize, f.mount.request(history.DiskSync, 0, 0)), 0
}

// BeginSyncRange begins a sync of the pages that hold n bytes at an offset.
func (f *File) BeginSyncRange(offset, n int, scope Scope) (*Sync, syscall.Errno) {
	if offset < 0 || n < 0 || offset > maxSize-n {
		return nil, syscall.EINVAL
	}
	return f.beginSync(scope, offset/pageSize*pageSize, pagesFor(offset+n)*pageSize, f.mount.request(history.DiskSync, offset, n)), 0
}

// BeginWriteSync begins the sync that O_SYNC or O_DSYNC adds to the last write. The flags count for this write, besides
// those of the file. It returns nil if no sync is due.
func (f *File) BeginWriteSync(flags int) (*Sync, syscall.Errno) {
	w := f.written
	f.written = span{}
	flags |= f.flags
	switch {
	case flags&DataSync == 0 || w.from == w.to:
		return nil, 0
	case flags&FullSync != 0:
		return f.BeginSyncRange(w.from, w.to-w.from, AllMetadata)
	}
	return f.BeginSyncRange(w.from, w.to-w.from, DataOnly)
}

func (f *File) beginSync(scope Scope, from, to int, r request) *Sync {
	n, d := f.node, f.mount.disk
	n.absorb(from, to)
	if n.kind == directory {
		d.noteDirectorySync(n)
	}
	s := f.mount.newSync(n, r)
	s.file, s.from, s.to = f, from, to
	needsJournal := scope == AllMetadata || n.kind == directory || n.size != n.medium.DurableSize() || len(n.delayed) > 0
	if n.kind == regular {
		s.data, s.Dirty = []marked{{n, n.medium.Mark()}}, n.medium.Unsynced()
	}
	switch {
	case n.kind == regular && d.config.Mode == Ext4 && !d.rules.AllSyncsCommitNames:
		s.names = d.startWriteback(n, scope, from/pageSize, to/pageSize)
	case n.kind == directory || d.config.Mode == Ext4:
		s.names = n.journaled
	}
	s.Dirty = s.Dirty || s.names > 0 && slices.ContainsFunc(d.journal.pending, func(c change) bool { return s.covers(&c) })
	d.journal.running.beginSync(n, r.at, s.Dirty && needsJournal)
	return s
}

// startWriteback allocates the blocks of the pages in [from, to), and returns the last change in the journal that a sync
// of them waits for, as ext4_sync_file does.
func (d *Disk) startWriteback(n *node, scope Scope, from, to int) int {
	if n.delayed.overlaps(from, to) {
		n.delayed.remove(from, to)
		d.journal.join(n)
	}
	if scope == DataOnly {
		return n.dataJournaled
	}
	return n.journaled
}

// BeginSyncAll begins sync or syncfs.
func (m *Mount) BeginSyncAll() *Sync {
	d := m.disk
	d.absorbAll()
	d.noteDirectorySync(nil)
	s := m.newSync(d.root, m.request(history.DiskSyncAll, 0, 0))
	s.to, s.names, s.Dirty = maxSize, d.journal.count, len(d.journal.pending) > 0
	d.journal.running = transaction{} // all data is written before this commit
	d.eachFile(func(_ string, n *node) {
		if n.medium.Unsynced() {
			s.data, s.Dirty = append(s.data, marked{n, n.medium.Mark()}), true
		}
	})
	return s
}

func (m *Mount) newSync(n *node, r request) *Sync {
	d := m.disk
	n.syncs++
	s := &Sync{mount: m, disk: d, direct: d.device.count, key: m.env.Key.Int(n.number).Int(n.syncs), event: d.record(r, n, 0)}
	s.Took, _ = d.hit(Slow)
	s.Took += d.config.MinSync + time.Duration(s.key.Below(uint64(d.config.MaxSync-d.config.MinSync)+1))
	return s
}

// covers reports whether the sync commits a change. Only in mode Strict does it leave out other directories.
func (s *Sync) covers(c *change) bool {
	return c.number <= s.names && (s.file == nil || s.disk.config.Mode != Strict || c.alters(s.file.node))
}

// Finish ends the sync. It has no effect if the incarnation has ended meanwhile.
//
// As on Linux, a failure is reported once to each open file description. The next sync succeeds, and
// does not write what was lost unless its page has been written to again.
func (s *Sync) Finish() (errno syscall.Errno) {
	if s.mount.disk != s.disk {
		return 0
	}
	if errno = s.mount.fault(FailSyncs); errno != 0 {
		s.fail()
	} else {
		s.succeed()
	}
	if f := s.file; f != nil && f.failedSyncs != f.node.failedSyncs {
		f.failedSyncs, errno = f.node.failedSyncs, syscall.EIO
		s.mount.failures++
	}
	if s.event != nil {
		s.event.took, s.event.errno = s.Took, errno
	}
	return errno
}

func (s *Sync) succeed() {
	for _, m := range s.data {
		m.node.syncRange(m.mark, s.from, s.to)
	}
	s.disk.device.flush(s.direct)
	if s.names > 0 && len(s.disk.journal.pending) > 0 {
		s.disk.journal.commit(s.covers)
	}
}

func (s *Sync) fail() {
	if s.file == nil {
		return // sync(2) reports no error, so it must not lose data
	}
	for _, m := range s.data {
		n := m.node
		if n.medium.Unsynced() {
			n.failedSyncs++
		}
		n.medium.FailRange(s.key, n.sectorData, s.from/n.sector, s.to/n.sector)
	}
}
