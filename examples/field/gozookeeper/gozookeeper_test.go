//go:build zoobreak_exact

package gozookeeper

import (
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service authenticates once and then keeps reading.
func TestAuthenticatedReader(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		if conn.AddAuth("digest", []byte("billing:password")) != nil {
			return
		}
		for ; p.Running(); time.Sleep(250 * time.Millisecond) {
			conn.Exists("/billing")
		}
	}, zootest.FailOnKnownDefects())
}

// A service closes its connection while a poller is still running, and waits for the poller.
func TestShutdownWithPoller(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		var poller sync.WaitGroup
		poller.Go(func() {
			for ; p.Running(); time.Sleep(250 * time.Millisecond) {
				conn.Children("/")
			}
		})
		time.Sleep(5 * time.Second)
		conn.Close()
		poller.Wait()
	})
}

// Two components share a connection, and each closes it when it is done.
func TestTwoOwners(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		defer conn.Close()
		for ; p.Running(); time.Sleep(time.Second) {
			conn.Exists("/")
		}
	})
}

// A busy server shuts down without waiting for its request handlers.
func TestShutdownUnderLoad(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for range 50 {
			go conn.Exists("/")
			time.Sleep(100 * time.Millisecond)
		}
	})
}

// Workers take turns under the library's lock, and retry every call that fails.
func TestLock(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
			if lock.Lock() != nil {
				continue
			}
			p.Acquired(0)
			time.Sleep(100 * time.Millisecond)
			p.Released()
			for err := lock.Unlock(); err != nil && err != zk.ErrNoNode; err = lock.Unlock() {
				time.Sleep(100 * time.Millisecond)
			}
		}
	}, zootest.Accept("ME-belief [limitation]", "true of every lock that is a lease"))
}

// A job keeps one connection while the ensemble is redeployed, and ends with a successful write.
func TestRedeployedServers(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, DataLoss: true}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for ; p.Running() || err != nil; time.Sleep(250 * time.Millisecond) {
			_, err = conn.Create("/result-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		}
	})
}

// A job connects by name, and ends with a successful write.
func TestMovedServers(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Moves: true}, func(p *zootest.Process) {
		conn, _, err := zk.Connect([]string{"zk1:2181", "zk2:2181", "zk3:2181"}, 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for ; p.Running() || err != nil; time.Sleep(250 * time.Millisecond) {
			_, err = conn.Create("/result-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		}
	})
}

// A health check gives ZooKeeper a second to answer, and then closes the connection to end the call.
func TestHealthCheck(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
			if err != nil {
				return
			}
			timeout := time.AfterFunc(time.Second, conn.Close)
			conn.Exists("/")
			if timeout.Stop() {
				conn.Close()
			}
		}
	})
}

// A candidate leads while its ephemeral node exists, and relies on a watch to learn that it no longer does.
func TestLeaderWatchesItsNode(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
			_, stat, changed, err := conn.GetW("/leader")
			if err != nil || stat.EphemeralOwner != conn.SessionID() {
				continue
			}
			p.Leading("/leader")
			select {
			case <-changed:
			case <-p.Context().Done():
			}
			p.NotLeading("/leader")
		}
	}, zootest.FailOnKnownDefects())
}

// A member joins and leaves with protected creates, and at last stays. It exits at any error. Its session outlasts every fault.
func TestProtectedCreate(t *testing.T) {
	zootest.Hunt(t, zootest.World{Duration: 5 * time.Second}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 10*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		for left := 20; ; left-- {
			node, err := conn.CreateProtectedEphemeralSequential("/member-", nil, zk.WorldACL(zk.PermAll))
			if err == nil && left == 0 {
				break
			}
			if err != nil || conn.Delete(node, -1) != nil {
				return
			}
		}
		p.Registered("/")
		<-p.Context().Done()
	}, zootest.Without(fault.Expire), zootest.LongestOutage(5*time.Second), zootest.FailOnKnownDefects())
}
