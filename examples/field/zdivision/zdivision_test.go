//go:build zoobreak_exact

package zdivision

import (
	"testing"
	"time"

	"github.com/z-division/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service follows the children of a node, and reads them again after every event.
func TestChildrenWatcher(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, DataLoss: true}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for p.ViewChildren("/jobs", nil); p.Running(); {
			jobs, _, changed, err := conn.ChildrenW("/jobs")
			if err != nil {
				time.Sleep(250 * time.Millisecond)
				continue
			}
			p.ViewChildren("/jobs", jobs)
			select {
			case <-changed:
			case <-p.Context().Done():
			}
		}
	}, zootest.WritesChildren("/jobs"))
}

// A job connects by name, through the host provider that resolves a name before each dial, and ends with a successful write.
func TestMovedServers(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Moves: true}, func(p *zootest.Process) {
		conn, _, err := zk.Connect([]string{"zk1:2181", "zk2:2181", "zk3:2181"}, 4*time.Second, zk.WithHostProvider(&zk.SimpleDNSHostProvider{}))
		if err != nil {
			return
		}
		defer conn.Close()
		for ; p.Running() || err != nil; time.Sleep(250 * time.Millisecond) {
			_, err = conn.Create("/result-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		}
	})
}
