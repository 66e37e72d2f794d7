//go:build zoobreak_exact

package blind

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/nsqio/go-diskqueue"
	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/tidwall/buntdb"

	"github.com/zoobreak/zoobreak/zootest"
)

// A write with Sync survives a crash of the machine.
func TestGoleveldb(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{Workload: zootest.Register[*leveldb.DB]{
		Open: func(p *zootest.Process, _ string) (*leveldb.DB, error) { return leveldb.OpenFile(p.Dir(), nil) },
		Write: func(_ context.Context, db *leveldb.DB, key, value string) error {
			return db.Put([]byte(key), []byte(value), &opt.WriteOptions{Sync: true})
		},
		Read: func(_ context.Context, db *leveldb.DB, key string) (string, error) {
			value, err := db.Get([]byte(key), nil)
			if errors.Is(err, leveldb.ErrNotFound) {
				return "", nil
			}
			return string(value), err
		},
	}}, zootest.Expect("service-recovers"))
}

// With SyncPolicy Always, a committed transaction is durable.
func TestBuntdb(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{Workload: zootest.Register[*buntdb.DB]{
		Open: func(p *zootest.Process, _ string) (*buntdb.DB, error) {
			db, err := buntdb.Open(p.Dir() + "/data.db")
			if err != nil {
				return nil, err
			}
			var config buntdb.Config
			if err := db.ReadConfig(&config); err != nil {
				return nil, err
			}
			config.SyncPolicy = buntdb.Always
			return db, db.SetConfig(config)
		},
		Write: func(_ context.Context, db *buntdb.DB, key, value string) error {
			return db.Update(func(tx *buntdb.Tx) error { _, _, err := tx.Set(key, value, nil); return err })
		},
		Read: func(_ context.Context, db *buntdb.DB, key string) (value string, err error) {
			err = db.View(func(tx *buntdb.Tx) error { value, err = tx.Get(key); return err })
			if errors.Is(err, buntdb.ErrNotFound) {
				return "", nil
			}
			return value, err
		},
	}}, zootest.Expect("service-recovers"))
}

// A queue that syncs after every write delivers each message at least once.
func TestDiskqueue(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{Workload: zootest.Queue[diskqueue.Interface]{
		Open: func(p *zootest.Process, _ string) (diskqueue.Interface, error) {
			log := func(level diskqueue.LogLevel, format string, args ...any) {
				p.Printf(level.String()+" "+format, args...)
			}
			return diskqueue.New("queue", p.Dir(), 1<<20, 1, 1<<10, 1, 2*time.Second, log), nil
		},
		Enqueue: func(_ context.Context, q diskqueue.Interface, value string) error { return q.Put([]byte(value)) },
		Dequeue: func(_ context.Context, q diskqueue.Interface) (string, error) {
			select {
			case message := <-q.ReadChan():
				return string(message), nil
			case <-time.After(200 * time.Millisecond):
				return "", nil
			}
		},
	}}, zootest.Expect("QUEUE-lost"))
}
