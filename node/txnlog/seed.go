package txnlog

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Seed supplies the state that a new data directory starts from.
type Seed interface {
	// Tree returns a tree that the caller may change.
	Tree() (*tree.Tree, error)
}

// seed fills a directory that has no manifest with a snapshot of the seed's tree and with its
// epoch. The manifest is written last, so an attempt that crashed is simply repeated.
func (img *Image) seed(s *source, f *Files) error {
	t, err := f.cfg.Seed.Tree()
	if err != nil {
		return err
	}
	w := newSnapshot(t.Freeze())
	var content []byte
	for last := false; !last; {
		var ops []disk.Op
		ops, last = w.next(f.cfg.ChunkBytes)
		for _, op := range ops {
			content = append(content, op.Data...)
		}
	}
	s.keep(snapshotName(t.Last()), content)
	epoch := t.Last().Epoch()
	if epoch > 0 {
		s.keep(acceptedEpochFile, seal([]byte(epochFile{epoch: epoch}.text())))
		s.keep(currentEpochFile, seal([]byte(epochFile{epoch: epoch}.text())))
	}
	for _, name := range s.names {
		if ours(name) && !strings.HasSuffix(name, tmpSuffix) && !s.keeps(name) {
			return errNoManifest(name)
		}
	}
	*img = Image{Tree: t, AcceptedEpoch: epoch, CurrentEpoch: epoch, Seeded: true}
	f.last, f.manifest = t.Last(), manifest{next: 1, snapshots: []wire.Zxid{t.Last()}}
	return nil
}

func (s *source) keeps(name string) bool {
	return slices.ContainsFunc(s.kept, func(c content) bool { return c.name == name })
}
