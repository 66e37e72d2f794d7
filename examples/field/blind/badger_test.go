//go:build zoobreak_exact

package blind

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v3"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/zootest"
)

var atomicity = zootest.Promise{ID: "atomicity", Quote: "After a crash a transaction is there as a whole, or not at all.", Class: outcome.Bug}

// Badger does not sync by default, so the test does not ask for durability.
func TestBadger(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "store", Count: 1, Disk: true, SyncCommitsName: true, Run: storePairs}},
	}, zootest.Judge(atomicity.Checker()), zootest.Expect("atomicity"))
}

// storePairs writes a small value and a large one, which repeats it, in each transaction.
func storePairs(p *zootest.Process) {
	db, err := badger.Open(badger.DefaultOptions(p.Dir()).WithValueThreshold(256).WithMemTableSize(4 << 20).WithValueLogFileSize(4 << 20).WithBlockCacheSize(1 << 20))
	if err != nil {
		p.Printf("open: %v", err)
		return
	}
	defer db.Close()
	atomicity.Looked(p, checkPair(db))
	for n := 0; p.Running(); n++ {
		db.Update(func(tx *badger.Txn) error {
			small := fmt.Appendf(nil, "%d.%d ", p.Life(), n)
			return errors.Join(tx.Set([]byte("small"), small), tx.Set([]byte("large"), bytes.Repeat(small, 100)))
		})
		time.Sleep(100 * time.Millisecond)
	}
}

func checkPair(db *badger.DB) (wrong string) {
	tx := db.NewTransaction(false)
	defer tx.Discard()
	get := func(key string) ([]byte, error) {
		item, err := tx.Get([]byte(key))
		if err != nil {
			return nil, err
		}
		return item.ValueCopy(nil)
	}
	small, _ := get("small")
	if large, err := get("large"); !bytes.Equal(large, bytes.Repeat(small, 100)) {
		return fmt.Sprintf("the small value is %q, and the large one has %d bytes and begins with %.8q (error: %v)", small, len(large), large, err)
	}
	return ""
}
