package zootest

import (
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
)

const (
	nobodyGetsIt   = "lock-granted: no waiter gets the lock"
	behindLeftover = nobodyGetsIt + "; behind a node whose owner does not hold it"
)

func claimNode(conn *zk.Conn, node string) bool {
	_, err := conn.Create(node, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	return err == nil
}

// takeNode waits until it has created a node, and declares the lock. It reports false if the run ends first.
func takeNode(p *Process, conn *zk.Conn, lock, node string) bool {
	for !claimNode(conn, node) {
		_, _, gone, _ := conn.ExistsW(node)
		select {
		case <-gone:
		case <-p.Context().Done():
			return false
		}
	}
	p.AcquiredAs(lock, 0, 0)
	return true
}

// besideAHolder has the first client keep the lock "kept", and take "shard" once. The second runs other.
func besideAHolder(t *testing.T, leavesNode bool, other func(*Process, *zk.Conn)) []string {
	return twoClients(t, func(p *Process, conn *zk.Conn) {
		if p.Index() == 2 {
			other(p, conn)
		} else {
			takeNode(p, conn, "kept", "/a")
			takeNode(p, conn, "shard", "/b")
			time.Sleep(time.Second)
			p.ReleasedAs("shard")
			if !leavesNode {
				conn.Delete("/b", -1)
			}
		}
		<-p.Context().Done()
		p.Released()
	})
}

func TestAHolderOfAnotherLockHidesNoStall(t *testing.T) {
	waits := func(p *Process, conn *zk.Conn) {
		briefly(p)
		takeNode(p, conn, "shard", "/b")
	}
	require.Empty(t, besideAHolder(t, false, waits))
	require.Equal(t, []string{behindLeftover}, besideAHolder(t, true, waits))

	missesDeletion := func(p *Process, conn *zk.Conn) {
		p.Acquiring("shard")
		time.Sleep(2 * time.Second)
		conn.ExistsW("/b")
	}
	require.Equal(t, []string{nobodyGetsIt}, besideAHolder(t, false, missesDeletion))
	require.Empty(t, besideAHolder(t, false, func(p *Process, conn *zk.Conn) {
		missesDeletion(p, conn)
		p.Acquiring("next")
		takeNode(p, conn, "next", "/c")
	}), "it has gone on to another lock")
}

func TestTwoNamesMayBeOneLock(t *testing.T) {
	require.Empty(t, twoClients(t, func(p *Process, conn *zk.Conn) {
		name := []string{"writer", "reader"}[p.Index()-1]
		for p.Running() {
			p.Acquiring(name)
			if !takeNode(p, conn, name, "/rw") {
				return
			}
			time.Sleep(time.Second)
			if name == "reader" {
				<-p.Context().Done()
			}
			p.Released()
			conn.Delete("/rw", -1)
			briefly(p)
		}
	}))
}

func TestLocksWithoutNodesAreIndependentOnceTheyOverlap(t *testing.T) {
	keepsFrom := func(at time.Duration) []string {
		return twoClients(t, func(p *Process, _ *zk.Conn) {
			sleepUntil(p, time.Duration(p.Index())*time.Second)
			p.AcquiredAs("shard", 0, 0)
			time.Sleep(500 * time.Millisecond)
			p.Released()
			if p.Index() == 1 {
				sleepUntil(p, at)
				p.AcquiredAs("kept", 0, 0)
			} else {
				p.Acquiring("shard")
			}
			<-p.Context().Done()
		})
	}
	require.Equal(t, []string{nobodyGetsIt}, keepsFrom(2*time.Second))
	require.Empty(t, keepsFrom(3*time.Second))
}

func TestOwnersOfShardsMayDeclareThatTheyStandBy(t *testing.T) {
	require.Empty(t, twoClients(t, func(p *Process, conn *zk.Conn) {
		var wg sync.WaitGroup
		for i, shard := range []string{"/a", "/b", "/c", "/d"} {
			wg.Go(func() {
				time.Sleep(time.Duration((i+p.Index())%2) * time.Second) // each gets two
				p.Acquiring(shard)
				if takeNode(p, conn, shard, shard) {
					<-p.Context().Done()
					p.ReleasedAs(shard)
				}
			})
		}
		wg.Wait()
	}))
}

func TestAHolderOfALockHidesNoVacancy(t *testing.T) {
	found := besideAHolder(t, false, func(p *Process, conn *zk.Conn) {
		claimNode(conn, "/leader")
		p.Leading("/leader")
		p.NotLeading("/leader")
	})
	require.Equal(t, []string{"leader-elected: no leader; the first candidate does not lead"}, found)
}

// joinQueue adds a sequential node, and does not wait for its turn.
func joinQueue(conn *zk.Conn, dir string) string {
	conn.Create(dir, nil, 0, zk.WorldACL(zk.PermAll))
	node, _ := conn.Create(dir+"/n-", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	return node
}

func TestAFailedAttemptMayLeaveItsNodeToTheClose(t *testing.T) {
	fails := func(meanwhile, then func(*Process)) []string {
		return twoClients(t, func(p *Process, conn *zk.Conn) {
			meanwhile(p)
			p.Acquiring("/lock")
			joinQueue(conn, "/lock")
			p.AcquireFailed(zk.ErrClosing)
			then(p)
		})
	}
	nothing, goesOn := func(*Process) {}, func(*Process) { time.Sleep(3 * time.Second) }
	require.Empty(t, fails(nothing, nothing))
	require.Equal(t, []string{"U7-orphan-node: failed Lock leaves its node"}, fails(nothing, goesOn))
	require.Empty(t, fails(func(p *Process) { p.Acquiring("/other") }, goesOn), "the other attempt may be the one that failed")
}

func TestAGrantIsNotJudgedByTheNodeOfAnotherLock(t *testing.T) {
	require.Empty(t, twoClients(t, func(p *Process, conn *zk.Conn) {
		if p.Index() == 2 {
			return
		}
		node := joinQueue(conn, "/a")
		p.AcquiredAs("first", 0, 0)
		p.Released()
		conn.Delete(node, -1)
		joinQueue(conn, "/a")
		sleepUntil(p, 5*time.Second)
		conn.Children("/a")
		joinQueue(conn, "/b")
		p.AcquiredAs("second", 0, 0)
		briefly(p)
		p.Released()
	}, "at 2s expire client 1"))
}

func TestACandidateMustStandAgainInEachOfItsElections(t *testing.T) {
	rejoins := func(again ...string) []string {
		return twoClients(t, func(p *Process, conn *zk.Conn) {
			for _, dir := range []string{"/a", "/b"} {
				joinQueue(conn, dir)
				if p.Index() == 1 {
					p.Leading(dir)
				}
			}
			sleepUntil(p, 5*time.Second)
			if p.Index() == 2 {
				for _, dir := range again {
					joinQueue(conn, dir)
					conn.ChildrenW(dir)
				}
			}
			<-p.Context().Done()
		}, "at 2s expire client 2")
	}
	require.Empty(t, rejoins("/a", "/b"))
	require.Empty(t, rejoins("/c"), "it has moved on")
	require.Equal(t, []string{"leader-elected: a candidate does not join again after a session expiry"}, rejoins("/a"))
}
