package database

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// standIn is the database as the service sees it in a test: the table is behind the simulated network.
type standIn struct {
	p      *zootest.Process
	table  *table
	fenced bool // it looks at tokens
}

// table is what all programs of a run have in common.
type table struct{ accounts map[string]account }

type account struct {
	balance int
	token   int64
}

// Balance implements Accounts.
func (s standIn) Balance(id string) (balance int, err error) {
	err = s.p.Query(id, func() error {
		balance = s.table.accounts[id].balance
		return nil
	})
	return balance, err
}

// SetBalance implements Accounts.
func (s standIn) SetBalance(id string, balance int, token int64) error {
	return s.p.Effect(id, func() error {
		if s.fenced && token < s.table.accounts[id].token {
			return ErrLocked
		}
		if s.table.accounts == nil {
			s.table.accounts = map[string]account{}
		}
		s.table.accounts[id] = account{balance, token}
		return nil
	})
}

// deposits is the service, as it is.
func deposits(fenced bool) func(p *zootest.Process) {
	return func(p *zootest.Process) {
		db := standIn{p, zootest.Shared[table](p), fenced}
		for p.Running() {
			conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
			if err != nil {
				return
			}
			for p.Running() && Deposit(conn, db, "alice", 1) == nil {
			}
			conn.Close()
		}
	}
}

func TestNoDepositIsLost(t *testing.T) {
	slowtest.ShortSeeds(t)
	zootest.Hunt(t, zootest.World{Clients: 2, Duration: 6 * time.Second}, deposits(true), zootest.Seeds(10),
		zootest.Accept("program-stuck: waits in zk.(*Conn).request", "the client library waits half a minute for a server that died: see examples/go-zookeeper"))
}

// A database that does not look at tokens takes what somebody writes who has lost the lock, and does not know it.
func TestWithoutTokens(t *testing.T) {
	slowtest.ShortSeeds(t)
	zootest.Hunt(t, zootest.World{}, deposits(false), zootest.Expect("ME-effect: update lost with a live session"))
}
