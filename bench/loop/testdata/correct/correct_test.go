package correct

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

func connect(p *zootest.Process, session time.Duration) *zk.Conn {
	for ; ; time.Sleep(300 * time.Millisecond) { // a lookup can fail
		if conn, _, err := zk.Connect(p.Servers(), session, zk.WithDialer(p.Dial), zk.WithLogger(p)); err == nil {
			return conn
		}
	}
}

// create tries for a time, and returns the last error.
func create(conn *zk.Conn, path string, patience time.Duration) error {
	for began := time.Now(); ; time.Sleep(300 * time.Millisecond) {
		_, err := conn.Create(path, nil, 0, zk.WorldACL(zk.PermAll))
		if err == nil || errors.Is(err, zk.ErrNodeExists) {
			return nil
		}
		if time.Since(began) > patience {
			return err
		}
	}
}

func allExist(clients, items int) zootest.Option {
	return zootest.Eventually("all items exist", func(tree *zootest.Tree) error {
		if n := len(tree.Glob("/item-*")); n != clients*items {
			return fmt.Errorf("there are %d", n)
		}
		return nil
	})
}

func TestFinishes(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
		conn := connect(p, 4*time.Second)
		defer conn.Close()
		for i := range 6 {
			create(conn, fmt.Sprint("/item-", p.Index(), "-", i), time.Hour)
			time.Sleep(time.Second)
		}
	}, allExist(2, 6))
}

func TestGivesUp(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
		conn := connect(p, 4*time.Second)
		defer conn.Close()
		for i := 0; p.Running(); i++ {
			if err := create(conn, fmt.Sprint("/item-", p.Index(), "-", i), 55*time.Second); err != nil {
				t.Errorf("ZooKeeper has been away for too long: %v", err)
				return
			}
			time.Sleep(time.Second)
		}
	})
}

func TestSleepsAndChecks(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn := connect(p, 4*time.Second)
		defer conn.Close()
		create(conn, "/item", time.Hour)
		<-p.Context().Done()
		if exists, _, err := conn.Exists("/item"); err == nil && !exists {
			t.Error("the item is lost")
		}
	})
}

func TestAsksForALongSession(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
		conn := connect(p, 30*time.Second)
		defer conn.Close()
		for i := range 4 {
			create(conn, fmt.Sprint("/item-", p.Index(), "-", i), time.Hour)
			time.Sleep(2 * time.Second)
		}
		<-p.Context().Done()
	}, allExist(2, 4))
}
