package zootest_test

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestAGoClientCanCreateATTLNode(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			panic(err)
		}
		defer conn.Close()
		if _, err := conn.CreateTTL("/lease", nil, zk.FlagTTL, zk.WorldACL(zk.PermAll), time.Minute); err != nil {
			panic(err)
		}
	}, zootest.Seeds(1), zootest.NoFaults())
}
