package mylock

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zootest"
)

// The clients never pause, so each virtual second is costly.
func TestLock(t *testing.T) {
	zootest.Hunt(t, zootest.World{Servers: 3, Clients: 3}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			return
		}
		defer conn.Close()
		lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)) // <- your lock here
		for p.Running() {
			p.Acquiring("/lock")
			if lock.Lock() != nil {
				return
			}
			p.Acquired(0) // 0: this lock has no fencing token
			n := p.Counter("db").Read()
			p.Counter("db").Write(n + 1) // what the lock protects
			p.Released()
			lock.Unlock()
		}
	})
}
