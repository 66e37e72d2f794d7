package socket_test

import (
	"net/netip"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// These tests cover what one kernel on loopback cannot show: two hosts, faults and time.

func at(address string) socket.Addr { return socket.IPAddr(netip.MustParseAddrPort(address)) }

func (m *simulatedHost) bound(t *testing.T, typ socket.Type, address string) *socket.Socket {
	s, _ := m.Open(at(address).Family, typ)
	require.Zero(t, s.Bind(at(address)))
	if typ == socket.Stream {
		require.Zero(t, s.Listen(1))
	}
	return s
}

// dial returns the result of the handshake.
func (m *simulatedHost) dial(t *testing.T, address string) (*socket.Socket, syscall.Errno) {
	s, _ := m.Open(socket.Inet, socket.Stream)
	require.Equal(t, syscall.EINPROGRESS, s.Connect(at(address)))
	m.settle()
	return s, s.Connect(at(address))
}

func connection(t *testing.T) (w *world, client, server *socket.Socket) {
	w = newWorld()
	l := w.add().bound(t, socket.Stream, "[::]:80")
	client, errno := w.add().dial(t, "10.0.0.1:80")
	require.Zero(t, errno)
	server, _, errno = l.Accept()
	require.Zero(t, errno)
	return w, client, server
}

func receiveError(s *socket.Socket) syscall.Errno {
	_, errno := s.Receive(make([]byte, 1), false)
	return errno
}

func TestWhatAnotherHostReaches(t *testing.T) {
	w := newWorld()
	server, client := w.add(), w.add()
	for address, want := range map[string]syscall.Errno{
		"0.0.0.0:80": 0, "[::]:80": 0, "10.0.0.1:80": 0, "127.0.0.1:80": syscall.ECONNREFUSED, "[::1]:80": syscall.ECONNREFUSED,
	} {
		l := server.bound(t, socket.Stream, address)
		_, errno := client.dial(t, "10.0.0.1:80")
		require.Equal(t, want, errno, address)
		l.Close()
	}
	_, errno := client.dial(t, "10.0.0.9:80")
	require.Equal(t, syscall.EHOSTUNREACH, errno)
}

func TestBothEndsAgreeOnAddresses(t *testing.T) {
	_, client, server := connection(t)
	peer, _ := server.Peer()
	require.Equal(t, "10.0.0.2:40001", client.Local().String())
	require.Equal(t, "[::ffff:10.0.0.2]:40001", peer.String())
	require.Equal(t, "[::ffff:10.0.0.1]:80", server.Local().String())
}

func TestAKillResetsOnlyIfBytesAreUnread(t *testing.T) {
	for text, want := range map[string]syscall.Errno{"": 0, "unread": syscall.ECONNRESET} {
		w, client, _ := connection(t)
		client.Send([]byte(text), socket.Addr{})
		w.settle()
		w.hosts[0].Kill()
		w.settle()
		require.Equal(t, want, receiveError(client))
	}
}

func TestASlowReaderStopsTheWriterAndGetsEveryByte(t *testing.T) {
	w, client, server := connection(t)
	sent := make([]byte, 2<<20)
	for i := range sent {
		sent[i] = byte(i % 251)
	}
	var got []byte
	rest, room, stops := sent, true, 0
	client.Changed = func(e socket.Events) { room = room || e&socket.Writable != 0 }
	for round := 0; len(got) < len(sent); round++ {
		require.Less(t, round, 1000, "a wake-up was lost")
		for room && len(rest) > 0 {
			n, errno := client.Send(rest, socket.Addr{})
			if rest, room = rest[n:], errno == 0; !room {
				stops++
				require.Zero(t, client.Ready()&socket.Writable)
			}
		}
		w.settle()
		b := make([]byte, 30_000)
		m, _ := server.Receive(b, false)
		got = append(got, b[:m.N]...)
	}
	require.Equal(t, sent, got)
	require.Greater(t, stops, 3)
}

func TestKeepAliveEndsAHalfOpenConnection(t *testing.T) {
	w, client, server := connection(t)
	for option, value := range map[socket.Option]int{socket.KeepAlive: 1, socket.KeepIdle: 10, socket.KeepInterval: 2, socket.KeepCount: 3} {
		require.Zero(t, client.SetInt(option, value))
	}
	w.net.HalfOpen(w.hosts[0], w.hosts[1])
	w.pass(15 * time.Second)
	require.Equal(t, syscall.EAGAIN, receiveError(client))
	w.pass(2 * time.Second)
	require.Equal(t, syscall.ETIMEDOUT, receiveError(client))
	require.Equal(t, syscall.EAGAIN, receiveError(server))
}

func TestReusePortSpreadsConnections(t *testing.T) {
	m := newWorld().add()
	var listeners []*socket.Socket
	for range 2 {
		l, _ := m.Open(socket.Inet, socket.Stream)
		l.SetInt(socket.ReusePort, 1)
		require.Zero(t, l.Bind(at("0.0.0.0:80")))
		require.Zero(t, l.Listen(64))
		listeners = append(listeners, l)
	}
	for range 16 {
		m.dial(t, "127.0.0.1:80")
	}
	require.Equal(t, socket.Readable, listeners[0].Ready()&listeners[1].Ready())
}

// arrivals returns the numbers of 1,000 datagrams in the order in which they arrive. They are sent further apart than
// latencies differ.
func arrivals(t *testing.T, mixed uint64, to string) (got []int) {
	w := newWorld()
	w.net.Mix(mixed)
	hosts := []*simulatedHost{w.add(), w.add()}
	sender := hosts[0].bound(t, socket.Datagram, "0.0.0.0:0")
	receiver := hosts[at(to).IP.Addr().As4()[3]-1].bound(t, socket.Datagram, to)
	for i := range 1100 {
		if i < 1000 {
			sender.Send([]byte{byte(i), byte(i >> 8)}, at(to))
		}
		w.pass(10 * time.Millisecond)
		for b := make([]byte, 2); receiver.Ready()&socket.Readable != 0; {
			receiver.Receive(b, false)
			got = append(got, int(b[0])|int(b[1])<<8)
		}
	}
	return got
}

func TestDatagramsAreLostDuplicatedAndReordered(t *testing.T) {
	for _, reliable := range [][]int{arrivals(t, 0, "10.0.0.2:7"), arrivals(t, 20, "127.0.0.1:7")} {
		require.Len(t, reliable, 1000)
		require.True(t, slices.IsSorted(reliable))
	}
	got := arrivals(t, 20, "10.0.0.2:7")
	var firsts []int
	for _, n := range got {
		if !slices.Contains(firsts, n) {
			firsts = append(firsts, n)
		}
	}
	require.InDelta(t, 20, 1000-len(firsts), 15, "lost")
	require.InDelta(t, 20, len(got)-len(firsts), 15, "duplicated")
	require.False(t, slices.IsSorted(firsts), "reordered")
}

func TestAFullBufferDropsDatagrams(t *testing.T) {
	m := newWorld().add()
	s := m.bound(t, socket.Datagram, "127.0.0.1:7")
	for range 1000 {
		s.Send(make([]byte, 1000), s.Local())
	}
	m.settle()
	kept := 0
	for receiveError(s) == 0 {
		kept++
	}
	require.InDelta(t, 110, kept, 30)
}
