//go:build zoobreak_exact

package samuel

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/samuel/go-zookeeper/zk"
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
	})
}

// The same without resets. A reset can fail the write of the credentials, which hangs the client for another reason.
func TestAuthenticatedReaderWithoutResets(t *testing.T) {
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
	}, zootest.Without(fault.Reset))
}

// A service follows the children of a node, and reads them again after every event.
func TestChildrenWatcher(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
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

// A member creates its ephemeral node, and creates it again whenever its session has expired.
func TestMember(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, events, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		var registered atomic.Bool
		go func() {
			for e := range events {
				if e.State == zk.StateExpired {
					registered.Store(false)
				}
			}
		}()
		for p.Registered("/member"); p.Running(); time.Sleep(250 * time.Millisecond) {
			if registered.Swap(true) {
				continue
			}
			if _, err := conn.Create("/member", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil && err != zk.ErrNodeExists {
				registered.Store(false)
			}
		}
	})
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
