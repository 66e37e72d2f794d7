package hashicorpraft

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

// stores is where a server keeps its state.
type stores struct {
	log interface {
		raft.LogStore
		raft.StableStore
	}
	snapshots raft.SnapshotStore
	close     func() error
}

// openFiles opens the stores that production uses: a bbolt database, and a directory of snapshots.
func openFiles(dir string, logger hclog.Logger) (stores, error) {
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, logger)
	if err != nil {
		return stores{}, err
	}
	db, err := raftboltdb.NewBoltStore(filepath.Join(dir, "raft.db"))
	if err != nil {
		return stores{}, err
	}
	// Neither library syncs the directory in which it creates its files.
	if err := syncDir(dir); err != nil {
		return stores{}, errors.Join(err, db.Close())
	}
	return stores{db, snapshots, db.Close}, nil
}

func syncDir(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
