package hashicorpraft

import (
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// memory stands in for a server's files in tier A, which has no simulated disk.
type memory struct {
	log       *raft.InmemStore
	snapshots *snapshots
}

// open returns the stores, which are empty the first time.
func (m *memory) open() stores {
	if m.log == nil {
		m.log, m.snapshots = raft.NewInmemStore(), &snapshots{}
		m.snapshots.last.Store(raft.NewInmemSnapshotStore())
	}
	return stores{m.log, m.snapshots, func() error { return nil }}
}

// snapshots keeps the last one that is complete. The library's store in memory gives that up as soon as the next is
// begun, which will not do for a server that may die in between.
type snapshots struct {
	last atomic.Pointer[raft.InmemSnapshotStore]
}

// Create implements raft.SnapshotStore.
func (s *snapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, since uint64, t raft.Transport) (raft.SnapshotSink, error) {
	next := raft.NewInmemSnapshotStore()
	sink, err := next.Create(v, index, term, c, since, t)
	return draft{sink, func() { s.last.Store(next) }}, err
}

// List implements raft.SnapshotStore.
func (s *snapshots) List() ([]*raft.SnapshotMeta, error) { return s.last.Load().List() }

// Open implements raft.SnapshotStore.
func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	return s.last.Load().Open(id)
}

// draft is a snapshot that counts once it is closed.
type draft struct {
	raft.SnapshotSink
	commit func()
}

// Close implements raft.SnapshotSink.
func (d draft) Close() error {
	d.commit()
	return d.SnapshotSink.Close()
}
