package gozookeeper

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// turns takes turns under the stock Lock, as its documentation shows it, until something fails; then it goes on with a new connection.
func turns(p *zootest.Process) {
	for p.Running() {
		conn := connect(p)
		lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
		for err := error(nil); err == nil && p.Running(); {
			err = turn(p, lock)
		}
		conn.Close()
	}
}

func turn(p *zootest.Process, lock *zk.Lock) error {
	p.Acquiring("/lock")
	if err := lock.Lock(); err != nil {
		p.AcquireFailed(err)
		return err
	}
	p.Acquired(0)
	time.Sleep(300 * time.Millisecond) // what the lock is for
	p.Releasing()
	if err := lock.Unlock(); err != nil {
		p.ReleaseFailed(err)
		return err
	}
	p.Released()
	return nil
}

// Issue 20 of samuel/go-zookeeper, from 2014: who holds a lock is not told that it has lost it.
func TestALockIsLostUnnoticed(t *testing.T) {
	hunt(t, 2, turns, "ME-belief: overlap after session loss")
}

// Issue 229: Lock returns an error, and its node is there, and in front of everybody else.
func TestAFailedLockLeavesItsNode(t *testing.T) {
	hunt(t, 2, turns, "U7-orphan-node: failed Lock leaves its node")
}

// Lock says yes to who has no node: it takes the node of an earlier session for its own, and does not look whether it is still there when its turn
// comes. That earlier session has to live on for a while: a leader that stood still says that it has expired, and the next leader does not.
func TestALockWithoutANode(t *testing.T) {
	slowtest.ShortSeeds(t)
	hunt(t, 3, func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		for n := 0; p.Running(); n++ {
			lock, mark := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)), fmt.Sprint(p.Name(), n)
			p.Acquiring("/lock")
			if err := lock.LockWithData([]byte(mark)); err != nil {
				p.AcquireFailed(err)
				time.Sleep(100 * time.Millisecond)
				continue
			}
			if there, err := marked(conn, mark); err == nil && !there {
				p.Phantom("Lock returned nil, and there is no node with the data that it was given")
				continue
			}
			p.Acquired(0)
			p.Releasing()
			lock.Unlock()
			p.Released()
		}
	}, "U6-phantom-acquire: granted without its node", zootest.Faults(func(r *rand.Rand) []fault.Clause {
		at, lasts := 1000+r.IntN(500), 4000+r.IntN(1500)
		return []fault.Clause{{Kind: fault.Pause, Who: fault.Leader(), At: clock.Span(time.Duration(at) * time.Millisecond), For: clock.Span(time.Duration(lasts) * time.Millisecond)}}
	}))
}

// marked reports whether a child of the lock has the data.
func marked(conn *zk.Conn, data string) (bool, error) {
	children, _, err := conn.Children("/lock")
	for _, c := range children {
		b, _, failed := conn.Get("/lock/" + c)
		if string(b) == data {
			return true, nil
		}
		if failed != nil && failed != zk.ErrNoNode {
			return false, failed
		}
	}
	return false, err
}

// The answer to Unlock is lost, and the node is gone: from then on Unlock fails for ever, and Lock says that one has the lock.
func TestALockThatCannotBeUnlocked(t *testing.T) {
	slowtest.ShortSeeds(t)
	ends := zootest.Promise{ID: "LOCK-wedged", Quote: "An Unlock that is tried again until it succeeds ends.", Class: outcome.Bug}
	hunt(t, 1, func(p *zootest.Process) {
		conn := connect(p)
		defer conn.Close()
		lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
		for p.Running() {
			if lock.Lock() != nil {
				continue
			}
			err := lock.Unlock()
			for err != nil && !errors.Is(err, zk.ErrNoNode) && p.Running() {
				time.Sleep(100 * time.Millisecond)
				err = lock.Unlock()
			}
			if err != zk.ErrNoNode {
				ends.Looked(p, "")
				continue
			}
			if again := lock.Lock(); again == zk.ErrDeadlock {
				ends.Looked(p, fmt.Sprintf("its node is gone, Unlock says %q, and Lock says %q", err, again))
				return
			}
		}
	}, "LOCK-wedged: seen by a program", zootest.Judge(ends.Checker()))
}
