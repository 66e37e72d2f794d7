package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func signaturesOf(o *outcome.Outcome) (all []string) {
	for _, f := range o.Findings() {
		all = append(all, f.Signature)
	}
	return all
}

// twoClients runs a recipe under some faults, and returns the signatures. The second client starts a little later.
func twoClients(t *testing.T, recipe func(*Process, *zk.Conn), faults ...string) []string {
	t.Helper()
	return signaturesOf(underIn(t, World{Servers: 1, Clients: 2}, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Exists("/")
			time.Sleep(time.Duration(p.Index()) * 100 * time.Millisecond)
			recipe(p, conn)
		})
	}, faults...))
}

// inTurn calls hold when the client is first in a queue, and then deletes its node.
func inTurn(p *Process, conn *zk.Conn, dir string, hold func(node string, token int64, gone <-chan zk.Event)) {
	if node, stat, gone, err := awaitTurn(p.Context(), conn, dir); err == nil {
		hold(node, stat.Czxid, gone)
		conn.Delete(node, -1)
	}
}

func TestAProcessHoldsSeveralLocks(t *testing.T) {
	taking := func(release func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, _ *zk.Conn) {
			p.AcquiredAs("common", 0, 0)
			p.AcquiredAs(p.Host(), 0, 0)
			release(p)
			briefly(p)
		}
	}
	require.Empty(t, twoClients(t, taking(func(p *Process) { p.Released(); p.Released() })))
	require.Empty(t, twoClients(t, taking(func(p *Process) { p.ReleasedAs("common") })))
	require.Equal(t, []string{"ME-belief: overlap with a live session"}, twoClients(t, taking(func(p *Process) { p.Releasing(); p.Released() })))
}

func TestSharedHoldersAndPermits(t *testing.T) {
	for name, c := range map[string]struct {
		permits, readers int
		overlaps         bool
	}{
		"three readers":         {1, 3, false},
		"a writer and readers":  {1, 2, true},
		"a permit for each":     {3, 0, false},
		"one permit is missing": {2, 0, true},
	} {
		out := underIn(t, World{Servers: 1, Clients: 3, Duration: 3 * time.Second}, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				conn.Exists("/")
				p.Permits("lock", c.permits)
				acquired := p.AcquiredAs
				if p.Index() <= c.readers {
					acquired = p.AcquiredShared
				}
				acquired("lock", 7, conn.SessionID())
				time.Sleep(time.Second)
				p.Released()
			})
		})
		if c.overlaps {
			require.Equal(t, []string{"ME-belief: overlap with a live session"}, signaturesOf(out), name)
		} else {
			require.Empty(t, signaturesOf(out), name)
		}
	}
}

func TestAHoldThatTakesNoTimeLastsUntilItsNodeIsDeleted(t *testing.T) {
	require.Empty(t, twoClients(t, instantLocker))
	found := twoClients(t, func(p *Process, conn *zk.Conn) {
		sleepUntil(p, time.Second)
		node, _ := conn.Create("/n-", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
		p.Acquired(0)
		p.Released()
		briefly(p)
		conn.Delete(node, -1)
	})
	require.Equal(t, []string{"one-holder: overlap with a live session; before the holder's node was deleted"}, found)
}

func TestClosingItsOwnSessionExcusesNoHolder(t *testing.T) {
	closing := func(then func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			awaitTurn(p.Context(), conn, "/election")
			p.Leading("/election")
			briefly(p)
			conn.Close()
			then(p)
		}
	}
	require.Empty(t, twoClients(t, closing(func(*Process) {})))
	require.Equal(t, []string{"one-holder: overlap after closing its own session"}, twoClients(t, closing(briefly)))
}

func TestAHolderThatIsCutOffMustLetGo(t *testing.T) {
	const lost, cut = "ME-belief: overlap after session loss", "at 1s for 7s cut client 1"
	holding := func(fenced bool, work func(*Process, *zk.Conn, <-chan zk.Event)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			inTurn(p, conn, "/lock", func(_ string, token int64, gone <-chan zk.Event) {
				if !fenced {
					token = 0
				}
				p.Acquired(token)
				work(p, conn, gone)
				p.Released()
			})
		}
	}
	sleeps := func(*Process, *zk.Conn, <-chan zk.Event) { time.Sleep(7 * time.Second) }
	calls := func(p *Process, _ *zk.Conn, _ <-chan zk.Event) {
		time.Sleep(time.Second)
		p.Counter("db").Read()
	}
	require.Empty(t, twoClients(t, holding(false, whileConnected), cut))
	require.Empty(t, twoClients(t, holding(false, whileConnected), "at 1s for 7s isolate client 1"))
	require.Equal(t, []string{lost, "holder-notified: it is partitioned"}, twoClients(t, holding(false, sleeps), cut))
	require.Equal(t, []string{lost}, twoClients(t, holding(true, sleeps), cut))
	require.Equal(t, []string{lost}, twoClients(t, holding(false, calls), "at 1s for 7s oneway client 1"))

	const expire = "at 2s expire client 1"
	require.Empty(t, twoClients(t, holding(false, whileConnected), expire))
	require.Equal(t, []string{"holder-notified: two holders"}, twoClients(t, holding(false, sleeps), expire))
}

func TestAFencedLeaderMayLeadUntilItHearsOfItsExpiry(t *testing.T) {
	out := underIn(t, World{Servers: 1, Clients: 2}, func(p *Process) {
		time.Sleep(time.Duration(p.Index()) * time.Second)
		withSession(p, func(conn *zk.Conn) {
			inTurn(p, conn, "/election", func(_ string, token int64, gone <-chan zk.Event) {
				p.LeadingWith("/election", token)
				select {
				case <-gone:
				case <-p.Context().Done():
				}
				p.Retract("/election")
			})
		})
	}, "at 2s for 8s cut client 1")
	require.Empty(t, signaturesOf(out))
	require.Contains(t, declared.Seen(out.Recipes), "Excused: 1 overlap of leaders, with a fencing token (fenced; see seed 1).")
}

func TestWaitersNeedNoDeclaration(t *testing.T) {
	blocked := []string{"lock-granted: no waiter gets the lock; behind a node whose owner does not hold it"}
	require.Equal(t, blocked, twoClients(t, func(p *Process, conn *zk.Conn) {
		for p.Running() {
			if _, _, _, err := awaitTurn(p.Context(), conn, "/lock"); err == nil {
				p.AcquiredAs("/lock", 0, 0)
				p.Released() // and leaves its node
			}
		}
	}))
	require.Empty(t, twoClients(t, shards), "each holds a shard and waits for the others")

	found := twoClients(t, func(p *Process, conn *zk.Conn) {
		with := func(lock string, work func()) {
			inTurn(p, conn, lock, func(string, int64, <-chan zk.Event) {
				p.AcquiredAs(lock, 0, 0)
				briefly(p)
				work()
				p.Released()
			})
		}
		order := []string{"/a", "/b", "/a"}[p.Index()-1:]
		with(order[0], func() {})
		with(order[0], func() { with(order[1], func() {}) })
	})
	require.Equal(t, []string{"lock-granted: no waiter gets the lock; the holders wait for each other"}, found)
}

func TestAWaiterMustNotSleepThroughItsExpiry(t *testing.T) {
	locker := func(afterExpiry func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			for p.Running() {
				if _, err := conn.Create("/lock", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
					p.Acquired(0)
					time.Sleep(time.Second)
					p.Released()
					conn.Delete("/lock", -1)
					time.Sleep(100 * time.Millisecond)
				} else if _, _, gone, err := conn.GetW("/lock"); err == nil && (<-gone).Type == zk.EventNotWatching {
					afterExpiry(p)
				}
			}
		}
	}
	expiries := []string{"at 2500ms expire client 1", "at 2500ms expire client 2"}
	const forgotten = "lock-granted: a waiter is never woken"
	require.NotContains(t, twoClients(t, locker(func(*Process) {}), expiries...), forgotten)
	require.Contains(t, twoClients(t, locker(func(p *Process) { <-p.Context().Done() }), expiries...), forgotten)
}

func TestACandidateMustStandAgainAfterAnExpiry(t *testing.T) {
	const first, second = "at 1s expire client 1", "at 4s expire client 2"
	once := func(then func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			if _, _, gone, err := awaitTurn(p.Context(), conn, "/election"); err == nil {
				p.Leading("/election")
				whileConnected(p, conn, gone)
				p.NotLeading("/election")
			}
			then(p)
		}
	}
	idles := func(p *Process) { <-p.Context().Done() }
	require.Empty(t, twoClients(t, once(func(*Process) {}), first, second), "each has had its one term")
	require.Empty(t, twoClients(t, queueElection, first, second))
	require.Empty(t, twoClients(t, once(func(p *Process) { p.Retract("/election"); idles(p) }), first, second))
	require.Equal(t, []string{"leader-elected: a candidate does not join again after a session expiry"}, twoClients(t, once(idles), first))
	require.Equal(t, []string{"leader-elected: no leader; the candidates returned after a session expiry"}, twoClients(t, once(func(*Process) {}), "at 1s expire client 2", "at 4s expire client 1"))
}

func TestOneReadAfterAnExpiryIsNoCandidacy(t *testing.T) {
	readsEvery := func(gap time.Duration) []string {
		return twoClients(t, func(p *Process, conn *zk.Conn) {
			if _, _, gone, err := awaitTurn(p.Context(), conn, "/election"); err == nil {
				p.Leading("/election")
				whileConnected(p, conn, gone)
				p.NotLeading("/election")
			}
			for wait := 3 * time.Second; p.Running(); wait = gap {
				select {
				case <-time.After(wait):
					conn.Children("/election")
				case <-p.Context().Done():
				}
			}
		}, "at 1s expire client 1")
	}
	require.Empty(t, readsEvery(30*time.Second), "it may stand when it sees no leader")
	require.Equal(t, []string{"leader-elected: a candidate does not join again after a session expiry"}, readsEvery(time.Hour))
}

func TestAFollowerWithoutANodeMustStandAgain(t *testing.T) {
	once := func(then func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			_, lost := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
			_, _, gone, _ := conn.ExistsW("/leader")
			if lost == nil {
				p.Leading("/leader")
			}
			whileConnected(p, conn, gone)
			p.NotLeading("/leader")
			then(p)
		}
	}
	const follower, leader = "at 1s expire client 2", "at 5s expire client 1"
	idles, returns := once(func(p *Process) { <-p.Context().Done() }), once(func(*Process) {})
	require.Equal(t, []string{"leader-elected: a candidate does not join again after a session expiry"}, twoClients(t, idles, follower))
	require.Empty(t, twoClients(t, returns, follower))
	found := twoClients(t, returns, follower, leader)
	require.Equal(t, []string{"leader-elected: no leader; the candidates returned after a session expiry"}, found)
}

func TestAFollowerThatOpensASecondSessionStillWaits(t *testing.T) {
	require.Empty(t, twoClients(t, func(p *Process, conn *zk.Conn) {
		if _, err := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
			p.Leading("/leader")
			defer p.NotLeading("/leader")
		}
		conn.ExistsW("/leader")
		withSession(p, func(*zk.Conn) { <-p.Context().Done() })
	}))
}

func TestFollowersWithoutNodesAreCandidates(t *testing.T) {
	found := twoClients(t, func(p *Process, conn *zk.Conn) {
		if _, err := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
			p.Leading("/leader")
			briefly(p)
			p.NotLeading("/leader")
			conn.Delete("/leader", -1)
			return
		}
		time.Sleep(time.Second)
		conn.ExistsW("/leader") // and overlooks that the node is gone
		<-p.Context().Done()
	})
	require.Equal(t, []string{"leader-elected: no leader; a candidate waits"}, found)
}
