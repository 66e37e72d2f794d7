//go:build unix

package nettest_test

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/inbox"
	"github.com/zoobreak/zoobreak/internal/testkit/nettest"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/memnet"
	"github.com/zoobreak/zoobreak/net/tcp"
)

func TestMemory(t *testing.T) { nettest.Run(t, memoryWorld) }

const (
	memoryOpen = "127.0.0.1:1"
	memoryShut = "127.0.0.1:2"
	memoryPeer = "127.0.0.2:1"
)

func inMemory(m *memnet.Network, at string) tcp.Config {
	return tcp.Config{Bind: map[net.Port]string{nettest.Port: at}, Sockets: m}
}

// memoryWorld is the real twin on connections that stay within the process.
func memoryWorld(t *testing.T, client, server func(net.Event)) nettest.World {
	box, m := inbox.New(), memnet.New()
	c, err := tcp.New(tcp.Config{Sockets: m}, box, client)
	require.NoError(t, err)
	s, err := tcp.New(inMemory(m, memoryOpen), box, server)
	require.NoError(t, err)
	t.Cleanup(func() {
		box.Close()
		c.Stop()
		s.Stop()
	})
	return nettest.World{
		Client: c, Server: s, Open: memoryOpen, Shut: memoryShut,
		Peer: func(t *testing.T) nettest.Peer { return thread(t, m) },
		Pump: func(until func() bool) bool {
			for end := time.Now().Add(bound); !until() && time.Now().Before(end); {
				box.Step(10 * time.Millisecond)
			}
			return until()
		},
	}
}

// thread is a peer on a thread of its own: what ends with it is what the end of its process
// would end.
func thread(t *testing.T, m *memnet.Network) nettest.Peer {
	box, over, ended := inbox.New(), make(chan struct{}), make(chan struct{})
	var owner func(net.Event)
	n, err := tcp.New(inMemory(m, memoryPeer), box, func(ev net.Event) { owner(ev) })
	require.NoError(t, err)
	go func() {
		defer close(ended)
		defer n.Stop()
		owner = nettest.Echo(n)
		box.Run()
	}()
	kill := sync.OnceFunc(func() {
		close(over)
		box.Post(box.Close)
		<-ended
	})
	t.Cleanup(kill)
	mute := func() {
		<-over
		box.Close()
	}
	return nettest.Peer{Addr: memoryPeer, Kill: kill, Mute: func() { box.Post(mute) }}
}
