package hashicorpraft

import (
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// disk is what a server keeps. It outlives its lives, as files would.
type disk struct {
	log       *raft.InmemStore
	snapshots *snapshots
}

// mount makes it ready, in the first life.
func (d *disk) mount() *disk {
	if d.log == nil {
		d.log, d.snapshots = raft.NewInmemStore(), &snapshots{}
		d.snapshots.last.Store(raft.NewInmemSnapshotStore())
	}
	return d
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
