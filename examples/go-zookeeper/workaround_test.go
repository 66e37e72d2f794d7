package gozookeeper

import (
	"net"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// lockOrClose reports whether it got the lock. If not, the caller must close the connection, because only the end of the session
// removes the nodes that go-zookeeper/abandoned-node and go-zookeeper/double-create leave.
func lockOrClose(conn *zk.Conn, lock *zk.Lock) bool {
	timeout := time.AfterFunc(2*session, conn.Close) // Lock has no timeout, and may wait behind its own node
	defer timeout.Stop()
	if _, _, err := conn.Exists("/"); err != nil { // waits for a session
		return false
	}
	before := conn.SessionID()
	return lock.Lock() == nil && timeout.Stop() && conn.SessionID() == before // go-zookeeper/stale-grant
}

// impatientConn avoids go-zookeeper/slow-handshake. The library's first read deadline is that of the handshake.
type impatientConn struct {
	net.Conn
	limit time.Duration // 0 once it has been applied
}

func (c *impatientConn) SetReadDeadline(deadline time.Time) error {
	if c.limit > 0 {
		deadline, c.limit = time.Now().Add(c.limit), 0
	}
	return c.Conn.SetReadDeadline(deadline)
}

// quietConn avoids go-zookeeper/reauth-deadlock and go-zookeeper/blocked-flush, which both begin with a failed write. The
// library then learns of the broken connection from its next read.
type quietConn struct{ net.Conn }

func (c quietConn) Write(b []byte) (int, error) {
	if _, err := c.Conn.Write(b); err != nil {
		c.Conn.Close()
	}
	return len(b), nil
}

// connectImpatiently leaves time to try every server within one session timeout.
func connectImpatiently(p *zootest.Process) (*zk.Conn, <-chan zk.Event) {
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		conn, err := p.Dial(network, address, timeout)
		if err != nil {
			return nil, err
		}
		return &impatientConn{quietConn{conn}, session / time.Duration(len(p.Servers()))}, nil
	}
	for ; ; time.Sleep(time.Second) { // Connect fails while DNS does
		if conn, events, err := zk.Connect(p.Servers(), session, zk.WithDialer(dial), zk.WithLogger(p)); err == nil {
			return conn, events
		}
	}
}

func TestALockWithWorkarounds(t *testing.T) {
	slowtest.ShortSeeds(t)
	zootest.Hunt(t, world(3), func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			conn, _ := connectImpatiently(p)
			lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
			for p.Running() && lockOrClose(conn, lock) {
				p.Acquired(0)
				time.Sleep(200 * time.Millisecond)
				p.Released()
				if lock.Unlock() != nil { // go-zookeeper/unlock-stuck
					break
				}
				time.Sleep(time.Second)
			}
			conn.Close()
		}
	}, zootest.Thorough(), zootest.Seeds(8), zootest.Accept("ME-belief [limitation]", "Lock has no fencing token"))
}

// The watcher reads its node again after every event of the connection, which avoids go-zookeeper/event-lost.
func TestAWatcherWithWorkarounds(t *testing.T) {
	slowtest.ShortSeeds(t)
	zootest.Hunt(t, world(2), func(p *zootest.Process) {
		conn, states := connectImpatiently(p)
		defer conn.Close()
		for p.Running() && conn.AddAuth("digest", []byte("user:password")) != nil {
			time.Sleep(100 * time.Millisecond)
		}
		for p.Running() {
			data, _, changed, err := conn.GetW("/config")
			if err != nil {
				time.Sleep(100 * time.Millisecond)
				continue
			}
			p.View("/config", data)
			select {
			case <-changed:
			case <-states:
			case <-p.Context().Done():
			}
		}
	}, zootest.Thorough(), zootest.Seeds(8), zootest.Writes("/config"))
}
