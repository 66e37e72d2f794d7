//go:build zoobreak_exact

package sharedconn

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/samuel/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// Three goroutines share a connection. Each keeps reading its own node, and must get that node's data.
func TestSharedConnection(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		var readers sync.WaitGroup
		for i := range 3 {
			path := fmt.Sprintf("/reader-%d-%d", p.Index(), i)
			readers.Go(func() {
				for ; p.Running(); time.Sleep(500 * time.Millisecond) {
					p.Attempt("read", func() error { return readOrCreate(t, conn, path) })
				}
			})
		}
		readers.Wait()
	})
}

func readOrCreate(t *testing.T, conn *zk.Conn, path string) error {
	data, _, err := conn.Get(path)
	if errors.Is(err, zk.ErrNoNode) {
		_, err = conn.Create(path, []byte(path), 0, zk.WorldACL(zk.PermAll))
	} else if err == nil && string(data) != path {
		t.Errorf("a read of %s returned %q", path, data)
	}
	return err
}
