package member

import (
	"os"
	"path/filepath"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/zoobreak/zoobreak/zootest"
)

// snapshotOpened is logged between the rename of a received database and the first use of its index. etcd has no other hook there.
const snapshotOpened = "applySnapshot: opened snapshot backend"

// syncSnapshots returns a logger that makes that rename durable, as the mount option dirsync would. Otherwise a power loss can
// bring the old database back with the new index. The member then serves wrong data, and the programs under test get the blame.
func syncSnapshots(l *zap.Logger, p *zootest.Process, dataDir string) *zap.Logger {
	return zap.New(withSnapshotSync{l.Core(), func() {
		if err := syncDir(filepath.Join(dataDir, "member", "snap")); err != nil {
			p.Printf("the directory of the received database was not synced: %v", err)
		}
	}})
}

func syncDir(path string) error {
	dir, err := os.Open(path)
	if err != nil {
		return err
	}
	defer dir.Close()
	return dir.Sync()
}

type withSnapshotSync struct {
	zapcore.Core
	sync func()
}

func (c withSnapshotSync) With(fields []zapcore.Field) zapcore.Core {
	return withSnapshotSync{c.Core.With(fields), c.sync}
}

func (c withSnapshotSync) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if e.Message == snapshotOpened {
		c.sync()
	}
	return c.Core.Check(e, checked)
}
