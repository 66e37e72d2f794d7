package machine_test

import (
	"net/netip"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// world is two machines and the outside resource. It runs without a front end, and so without a goroutine.
type world struct {
	t    *testing.T
	k    *kernel.Kernel
	log  history.Log
	host *simnet.Host // of a
	a, b *machine.Machine
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, k: kernel.New()}
	n := simnet.New(w.k, simnet.Latency{Min: time.Millisecond, Max: time.Millisecond})
	outside := n.AddHost("10.0.3.1")
	outside.Run(resource.New(outside, func(q resource.Request, r resource.Reply) { w.a.Effect(q, r) }))
	boot := func(client int, h *simnet.Host) *machine.Machine {
		return machine.Boot(machine.Config{Kernel: w.k, Host: h, Key: 1,
			Record: record.Config{Log: &w.log, Client: client, Name: h.Name(), Resource: net.MakeAddr(outside.Name(), resource.Port)}})
	}
	w.host = n.AddHost("10.0.1.1")
	w.a, w.b = boot(1, w.host), boot(2, n.AddHost("10.0.1.2"))
	return w
}

func (w *world) pass(d time.Duration) { require.NoError(w.t, w.k.Run(w.k.Now().Add(d))) }

func TestSocketsAndTheRecorderShareTheHost(t *testing.T) {
	w, at := newWorld(t), socket.IPAddr(netip.MustParseAddrPort("10.0.1.2:80"))
	listener, _ := w.b.Sockets.Open(socket.Inet, socket.Stream)
	require.Zero(t, listener.Bind(at))
	require.Zero(t, listener.Listen(1))
	client, _ := w.a.Sockets.Open(socket.Inet, socket.Stream)
	require.Equal(t, syscall.EINPROGRESS, client.Connect(at))
	write := &record.Task{Step: record.Access{Name: "n", Write: true, Value: 1}}
	w.a.Record.Do(write)
	w.pass(time.Second)
	require.Equal(t, record.Completed, write.Outcome)

	client.Send([]byte("hello"), socket.Addr{})
	w.pass(time.Second)
	server, _, errno := listener.Accept()
	require.Zero(t, errno)
	got := make([]byte, 8)
	m, _ := server.Receive(got, false)
	require.Equal(t, "hello", string(got[:m.N]))

	_, errno = server.Receive(got, false)
	require.Equal(t, syscall.EAGAIN, errno)
	w.b.Halt()
	m, errno = server.Receive(got, false)
	require.True(t, m.N == 0 && errno == 0, "after Halt a connection is at its end")
}

func TestAWriteTakesEffectAfterItsIncarnationWasKilled(t *testing.T) {
	w := newWorld(t)
	w.a.Record.Do(&record.Task{Step: record.Access{Name: "n"}}) // opens the connection
	w.pass(time.Second)
	w.a.Record.Do(&record.Task{Step: record.Access{Name: "n", Write: true, Value: 1}})
	first := w.a
	first.Record.Kill()
	w.host.PowerOff()
	w.a = first.Next()
	w.pass(time.Second)
	require.Equal(t, 2, w.a.Incarnation)
	require.NotEqual(t, first.Key, w.a.Key)
	require.Equal(t, history.Pending, w.log.Ops[1].Status)
	require.EqualValues(t, 1, w.log.Ops[1].Version)
}
