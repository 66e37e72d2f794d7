package socket_test

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	events "github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// resolver returns Go's own resolver, with its queries sent to the name server of a simulated host.
func (m *simulatedHost) resolver() *net.Resolver {
	mu := new(sync.Mutex)
	return &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return &exchange{m: m, mu: mu}, nil
	}}
}

// exchange is one query and its response. It embeds a *net.UDPConn only so that the resolver takes it for UDP.
type exchange struct {
	*net.UDPConn
	m     *simulatedHost
	mu    *sync.Mutex
	query []byte
}

func (e *exchange) SetDeadline(time.Time) error { return nil }
func (e *exchange) Close() error                { return nil }

func (e *exchange) Write(b []byte) (int, error) {
	e.query = b
	return len(b), nil
}

func (e *exchange) Read(b []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	s, _ := e.m.Open(socket.Inet, socket.Datagram)
	defer s.Close()
	s.Connect(socket.IPAddr(netip.AddrPortFrom(socket.NameServer, 53)))
	s.Send(e.query, socket.Addr{})
	for range 100 {
		e.m.settle()
		if m, errno := s.Receive(b, false); errno == 0 {
			return m.N, nil
		}
	}
	return 0, syscall.ETIMEDOUT
}

func namedWorld() (*simulatedHost, *socket.NameFaults) {
	w, faults := newWorld(), new(socket.NameFaults)
	w.names = socket.Names{Groups: socket.RoleGroups(map[string][]string{"store": {"10.0.0.1", "10.0.0.2"}}), Faults: faults}
	return w.add(), faults
}

func requireAddresses(t *testing.T, r *net.Resolver, name string, want ...string) {
	t.Helper()
	got, err := r.LookupHost(t.Context(), name)
	require.NoError(t, err)
	require.ElementsMatch(t, want, got)
}

func lookupError(t *testing.T, r *net.Resolver, name string) (dns *net.DNSError) {
	t.Helper()
	_, err := r.LookupHost(t.Context(), name)
	require.ErrorAs(t, err, &dns)
	return dns
}

func TestGosResolverUnderstandsTheNameServer(t *testing.T) {
	m, _ := namedWorld()
	r := m.resolver()
	requireAddresses(t, r, "store.", "10.0.0.1", "10.0.0.2")
	requireAddresses(t, r, "Store2.", "10.0.0.2")
	require.True(t, lookupError(t, r, "store3.").IsNotFound)
	names, err := r.LookupAddr(t.Context(), "10.0.0.2")
	require.NoError(t, err)
	require.Equal(t, []string{"store2."}, names)
}

// builtIn stands for a built-in server, the only kind that moves.
type builtIn struct{}

func (builtIn) NetEvent(events.Event) {}

func TestFaultsReachTheNameServer(t *testing.T) {
	m, faults := namedWorld()
	r := m.resolver()
	var failed, slowed, refused int
	lift := faults.Disturb("10.0.0.1", 0, true, &failed)
	require.Equal(t, "server misbehaving", lookupError(t, r, "store1.").Err)
	lift()

	lift = faults.Disturb("10.0.0.1", time.Second, false, &slowed)
	start := m.k.Now()
	requireAddresses(t, r, "store1.", "10.0.0.1")
	require.Greater(t, m.k.Now().Sub(start), time.Second)
	lift()

	server := m.add().host
	server.Run(builtIn{})
	server.Listen(80)
	faults.Move("10.0.0.2", "10.1.1.2", &refused)
	requireAddresses(t, r, "store2.", "10.1.1.2")
	_, errno := m.dial(t, "10.0.0.2:80")
	require.Equal(t, syscall.ECONNREFUSED, errno)
	_, errno = m.dial(t, "10.1.1.2:80")
	require.Zero(t, errno)
	require.NotContains(t, []int{failed, slowed, refused}, 0)
}

func TestTheNameServerIgnoresATruncatedQuery(t *testing.T) {
	m, _ := namedWorld()
	s := m.bound(t, socket.Datagram, "0.0.0.0:0")
	query := []byte("\x00\x01\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x05store\x00\x00\x01\x00\x01")
	for size := range len(query) + 1 {
		s.Send(query[:size], socket.IPAddr(netip.AddrPortFrom(socket.NameServer, 53)))
		m.settle()
		require.Equal(t, size == len(query), receiveError(s) == 0, size)
	}
}
