package clienttest_test

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/dial"
	"github.com/zoobreak/zoobreak/client/realtime"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/internal/testkit/zk"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/zooserver"
)

// real is a world of this machine: a program on real time, and servers somewhere.
func real(t *testing.T, servers []string, timeout time.Duration, open func(*realtime.Runtime, string, time.Duration, client.Policy) (client.Client, error)) clienttest.World {
	t.Parallel() // a story mostly waits
	rt := realtime.New(realtime.Config{Name: "story", Failed: func(error) {}})
	t.Cleanup(func() { rt.Close() })
	w := clienttest.World{Timeout: timeout}
	w.Do = func(story func()) bool { return rt.Do("main", story) == nil }
	w.Open = func(o clienttest.Options) (client.Client, clienttest.Edge) {
		edge := startProxy(t, servers)
		c, err := open(rt, edge.addr(), timeout, o.Policy)
		require.NoError(t, err)
		return c, edge
	}
	return w
}

func openNative(rt *realtime.Runtime, addr string, timeout time.Duration, p client.Policy) (client.Client, error) {
	return dial.Open(rt, dial.Config{Servers: []string{addr}, Timeout: timeout, Policy: p})
}

func openZK(rt *realtime.Runtime, addr string, timeout time.Duration, _ client.Policy) (client.Client, error) {
	return zk.Connect(rt, zk.Config{Servers: []string{addr}, Timeout: timeout})
}

// What cannot be told in real time, and what cannot be told of a library.
var (
	realLacks = []string{"virtual time"}
	zkLacks   = append([]string{"virtual time", "policy", "order"}, zk.Lacks()...)
)

// short is the timeout of sessions. Some stories wait for it, and the others must not lose a session on a busy machine.
const short = 4 * time.Second

// served is servers of ours, in this process.
func served(t *testing.T, n int) []string {
	return zooserver.Start(t, zooserver.Servers(n), zooserver.Configure(func(c *server.Config) {
		c.ExtendedTypes, c.ContainerCheck = true, 200*time.Millisecond
	})).Addrs()
}

func TestNativeOverTCP(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	servers := served(t, 1)
	clienttest.Run(t, realLacks, func(t *testing.T) clienttest.World {
		w := real(t, servers, short, openNative)
		w.Reaps = true
		return w
	})
}

func TestNativeOverTCPWithThreeServers(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	servers := served(t, 3)
	clienttest.Run(t, realLacks, func(t *testing.T) clienttest.World { return real(t, servers, short, openNative) })
}

func TestGoZooKeeper(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	servers := served(t, 1)
	clienttest.Run(t, zkLacks, func(t *testing.T) clienttest.World {
		w := real(t, servers, short, openZK)
		w.Reaps = true
		return w
	})
}

// Where the two differ ZooKeeper is right: what is told here of its own says how.
func TestAgainstZooKeeper(t *testing.T) {
	addr := os.Getenv("ZOOBREAK_ZOOKEEPER")
	if addr == "" {
		t.Skip("ZOOBREAK_ZOOKEEPER does not say where a ZooKeeper is")
	}
	const timeout = 5 * time.Second // servers of 2 s ticks grant no less than 4 s
	t.Run("native", func(t *testing.T) {
		clienttest.Run(t, realLacks, func(t *testing.T) clienttest.World { return real(t, []string{addr}, timeout, openNative) })
	})
	t.Run("go-zookeeper", func(t *testing.T) {
		clienttest.Run(t, zkLacks, func(t *testing.T) clienttest.World { return real(t, []string{addr}, timeout, openZK) })
	})
}
