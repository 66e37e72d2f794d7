package mylock

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

func TestLock(t *testing.T) {
	zootest.Hunt(t, zootest.World{Servers: 3, Clients: 3}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			takeTurns(p) // after an error, go on with a new session
		}
	}, zootest.Accept("ME-belief [limitation]", "the database checks tokens"))
}

func takeTurns(p *zootest.Process) {
	conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
	if err != nil {
		return
	}
	defer conn.Close()
	lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)) // <- your lock here
	for p.Running() {
		timeout := time.AfterFunc(10*time.Second, conn.Close)
		if err := lock.Lock(); !timeout.Stop() || err != nil {
			return
		}
		var token int64
		names, _, _ := conn.Children("/lock")
		for _, name := range names {
			if _, node, err := conn.Get("/lock/" + name); err == nil && node.EphemeralOwner == conn.SessionID() {
				token = node.Czxid
				break
			}
		}
		if token == 0 {
			return
		}
		p.Acquired(token)
		db := p.FencedCounter("db", token)
		if n, err := db.Read(); err == nil {
			db.Write(n + 1) // refused after a later holder's access
		}
		p.Released()
		if lock.Unlock() != nil {
			return
		}
		time.Sleep(200 * time.Millisecond) // virtual time
	}
}
