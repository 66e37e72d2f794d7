package zootest

import (
	"context"
	"errors"
	"path"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// TestCorrectProgramsPass has the controls of the ZooKeeper world: a finding in any of these programs is a false positive.
// Each of them also is a control for the checks that are always on.
func TestCorrectProgramsPass(t *testing.T) {
	slowtest.Mark(t)
	slowtest.Controls(t, slowtest.Sample(2, 6))
	slowtest.ShortSeeds(t)
	lostLock := Accept("ME-belief: overlap after session loss", "no lock prevents that, and the counter checks tokens")
	for name, c := range map[string]struct {
		program func(*Process, *zk.Conn)
		options []Option
	}{
		"watcher":        {watcher, []Option{Writes("/config"), Accept("go-zookeeper/reauth-deadlock", "it logs in, without the workaround")}},
		"discovery":      {discovery, []Option{WritesChildren("/services")}},
		"election":       {election, nil},
		"queue-election": {queueElection, nil},
		"lock":           {locker(time.Hour), []Option{lostLock}},
		"lock-deadline":  {locker(700 * time.Millisecond), []Option{lostLock}},
		"lock-instant":   {instantLocker, []Option{lostLock}},
		"shards":         {shards, []Option{lostLock}},
		"short-sessions": {shortSessions, nil},
	} {
		t.Run(name, func(t *testing.T) {
			Hunt(t, World{Pauses: guest.Exact, Kills: guest.Exact, Slowness: guest.Exact}, func(p *Process) {
				withSession(p, func(conn *zk.Conn) { c.program(p, conn) })
			}, c.options...)
		})
	}
}

// follow calls read again after each error, and after each event of the watch that it sets.
func follow(p *Process, read func() (<-chan zk.Event, error)) {
	for p.Running() {
		events, err := read()
		if err != nil {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		select {
		case <-events:
		case <-p.Context().Done():
		}
	}
}

func watcher(p *Process, conn *zk.Conn) {
	p.ViewMissing("/config")
	for p.Running() && conn.AddAuth("digest", []byte("user:password")) != nil {
		time.Sleep(100 * time.Millisecond)
	}
	follow(p, func() (<-chan zk.Event, error) {
		data, _, events, err := conn.GetW("/config")
		if err == nil {
			p.View("/config", data)
		}
		return events, err
	})
}

// claim creates an ephemeral node unless it exists, watches it, and reports whether it is this session's.
func claim(conn *zk.Conn, path string) (own bool, events <-chan zk.Event, err error) {
	conn.Create(path, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	_, stat, events, err := conn.GetW(path)
	return err == nil && stat.EphemeralOwner == conn.SessionID(), events, err
}

func discovery(p *Process, conn *zk.Conn) {
	p.Registered("/services")
	go follow(p, func() (<-chan zk.Event, error) {
		_, events, err := claim(conn, "/services/"+p.Host())
		return events, err
	})
	follow(p, func() (<-chan zk.Event, error) {
		names, _, events, err := conn.ChildrenW("/services")
		if err == nil {
			p.ViewChildren("/services", names)
		}
		return events, err
	})
}

func election(p *Process, conn *zk.Conn) {
	for p.NotLeading("/leader"); p.Running(); time.Sleep(100 * time.Millisecond) {
		own, events, err := claim(conn, "/leader")
		if own {
			p.Leading("/leader")
		}
		if err == nil {
			whileConnected(p, conn, events)
		}
		p.NotLeading("/leader")
	}
}

// whileConnected waits for an event, a disconnect or the end of the run.
func whileConnected(p *Process, conn *zk.Conn, events <-chan zk.Event) {
	for p.Running() && conn.State() == zk.StateHasSession {
		select {
		case <-events:
			return
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// shards competes for several locks at once, and keeps those that it gets.
func shards(p *Process, conn *zk.Conn) {
	var owners sync.WaitGroup
	for i, shard := range []string{"/s0", "/s1", "/s2"} {
		owners.Go(func() {
			for p.Running() {
				time.Sleep(time.Duration(1+(i+p.Index())%3) * 100 * time.Millisecond)
				switch own, events, err := claim(conn, shard); {
				case own:
					p.AcquiredAs(shard, 0, 0)
					whileConnected(p, conn, events)
					p.ReleasedAs(shard)
				case err == nil:
					whileConnected(p, conn, events)
				}
			}
		})
	}
	owners.Wait()
}

// instantLocker holds the lock for no time, and does not declare its waits.
func instantLocker(p *Process, conn *zk.Conn) {
	inSessions(p, conn, func(conn *zk.Conn) {
		for ; p.Running(); time.Sleep(200 * time.Millisecond) {
			node, _, _, err := awaitTurn(p.Context(), conn, "/lock")
			if err != nil {
				return
			}
			p.Acquired(0)
			p.Released()
			if conn.Delete(node, -1) != nil {
				return
			}
		}
	})
}

// awaitTurn joins a queue and returns its node once that is first, with a watch on it. After an error the caller must close
// the session, which may own a node that it does not know of.
func awaitTurn(ctx context.Context, conn *zk.Conn, dir string) (node string, stat *zk.Stat, gone <-chan zk.Event, err error) {
	conn.Create(dir, nil, 0, zk.WorldACL(zk.PermAll))
	node, err = conn.Create(dir+"/n-", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	for err == nil {
		var names []string
		if names, _, err = conn.Children(dir); err != nil {
			break
		}
		slices.Sort(names)
		switch place := slices.Index(names, path.Base(node)); place {
		case -1:
			err = errors.New("the node is gone")
		case 0:
			// The library replaces an expired session by itself, and the old node may still exist for a while.
			if _, stat, gone, err = conn.GetW(node); err == nil && stat.EphemeralOwner != conn.SessionID() {
				err = errors.New("the node belongs to an earlier session")
			}
			return node, stat, gone, err
		default:
			err = awaitDeletion(ctx, conn, dir+"/"+names[place-1])
		}
	}
	return "", nil, nil, err
}

func awaitDeletion(ctx context.Context, conn *zk.Conn, node string) error {
	_, _, events, err := conn.GetW(node)
	if errors.Is(err, zk.ErrNoNode) {
		return nil
	} else if err != nil {
		return err
	}
	select {
	case <-events:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// inSessions calls use with one session after the other.
func inSessions(p *Process, first *zk.Conn, use func(*zk.Conn)) {
	for first.Close(); p.Running(); time.Sleep(200 * time.Millisecond) {
		withSession(p, use)
	}
}

func queueElection(p *Process, conn *zk.Conn) {
	p.NotLeading("/election")
	inSessions(p, conn, func(conn *zk.Conn) {
		if _, _, gone, err := awaitTurn(p.Context(), conn, "/election"); err == nil {
			p.Leading("/election")
			whileConnected(p, conn, gone)
			p.NotLeading("/election")
		}
	})
}

func locker(deadline time.Duration) func(*Process, *zk.Conn) {
	turn := func(p *Process, conn *zk.Conn) error {
		ctx, cancel := context.WithTimeout(p.Context(), deadline)
		defer cancel()
		p.Acquiring("/lock")
		node, stat, _, err := awaitTurn(ctx, conn, "/lock")
		if err != nil {
			return err
		}
		p.Acquired(stat.Czxid)
		counter := p.FencedCounter("counter", stat.Czxid)
		if n, err := counter.Read(); err == nil {
			time.Sleep(400 * time.Millisecond)
			counter.Write(n + 1)
		}
		p.Released()
		return conn.Delete(node, -1)
	}
	return func(p *Process, conn *zk.Conn) {
		inSessions(p, conn, func(conn *zk.Conn) {
			for p.Running() && turn(p, conn) == nil {
			}
		})
	}
}

// shortSessions opens a session, and starts a goroutine, for each request.
func shortSessions(p *Process, conn *zk.Conn) {
	inSessions(p, conn, func(conn *zk.Conn) {
		done := make(chan struct{})
		go func() {
			defer close(done)
			conn.Exists("/")
		}()
		<-done
	})
}
