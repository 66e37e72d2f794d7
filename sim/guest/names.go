package guest

import (
	"context"
	"errors"
	stdnet "net"
	"net/netip"
	"reflect"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// LookupHost is that of a net.Resolver, for the names of this world: "zk1" is the first server and "zookeeper" all of
// them, "client1" the first program, "store2" the second process of the role store and "store" all of them. An address
// stands for itself. It takes no time, and fails only for an unknown name, unless a fault disturbs it.
//
// Every lookup of a guest comes here: those of Dial, and in tier B those of package net.
func (p *Process) LookupHost(ctx context.Context, name string) ([]string, error) {
	if p.own != nil {
		return stdnet.DefaultResolver.LookupHost(ctx, name)
	}
	if _, err := netip.ParseAddr(name); err == nil {
		return []string{name}, nil
	}
	if !socket.IsLocalhost(name) {
		if err := p.queryDNS(ctx, name); err != nil {
			return nil, err
		}
	}
	stacks.Lock()
	defer stacks.Unlock()
	if hosts := p.b.names(&p.spec).Lookup(name); hosts != nil {
		return hosts, nil
	}
	return nil, errNoHost(name)
}

func (b *Bubble) names(s *Spec) socket.Names {
	clients := s.Clients
	if clients == nil {
		clients = b.hosts()
	}
	groups := append(socket.RoleGroups(s.Roles), serverNames(s.Servers), socket.Group{Each: "client", Hosts: clients})
	names := socket.Names{Groups: groups, Faults: s.DNS.faults()}
	if services, ok := b.shared.Load(reflect.TypeFor[[]socket.NamedHost]()); ok { // those of a Compose file
		names.Named = *services.(*[]socket.NamedHost)
	}
	return names
}

func errNoHost(name string) error {
	return &stdnet.DNSError{Err: "no such host in this world", Name: name, IsNotFound: true}
}

// roundTrip is how long a failed lookup takes, so that a program that retries at once lets time pass.
const roundTrip = 2 * time.Millisecond

// lookup tells the faults that wait for a query of the name server.
type lookup struct{}

func (lookup) apply(p *Process) { p.spec.DNS.Faults.Watch(p.spec.Host, func() {}) }

// queryDNS waits as long as the lookup of a name takes, and returns its error if a fault makes it fail.
func (p *Process) queryDNS(ctx context.Context, name string) error {
	if faults := p.spec.DNS.faults(); faults != nil && faults.Watch != nil && !p.over() {
		p.await(lookup{})
		time.Sleep(time.Millisecond) // in which the faults begin that this has triggered
	}
	extra, fail := p.spec.DNS.query(p.Host())
	if extra == 0 && !fail {
		return nil
	}
	timer := time.NewTimer(max(extra, roundTrip))
	defer timer.Stop()
	select {
	case <-ctx.Done():
		err := ctx.Err()
		return &stdnet.DNSError{UnwrapErr: err, Err: err.Error(), Name: name, IsTimeout: err == context.DeadlineExceeded}
	case <-timer.C:
	}
	if fail {
		return &stdnet.DNSError{Err: "server misbehaving", Name: name, IsTemporary: true}
	}
	return nil
}

// resolve turns the address argument of Dial or Listen into one of the network's type, with a name's first host.
// A wildcard has no IP.
func (p *Process) resolve(ctx context.Context, network, at string) (stdnet.Addr, error) {
	switch {
	case socketTypes[network] == 0:
		return nil, p.errNotSimulated(network)
	case isUnix(network):
		return &stdnet.UnixAddr{Net: network, Name: at}, nil
	}
	name, port, err := net.Addr(at).Split()
	if err != nil {
		return nil, errNoHost(at)
	}
	var ip netip.Addr
	if name != "" {
		hosts, err := p.LookupHost(ctx, strings.Trim(name, "[]"))
		if dns := new(stdnet.DNSError); errors.As(err, &dns) && dns.IsNotFound {
			return nil, errNoHost(at)
		} else if err != nil {
			return nil, err
		}
		if ip, _ = netip.ParseAddr(hosts[0]); ip.IsUnspecified() {
			ip = netip.Addr{}
		}
	}
	return netAddr(network, socket.IPAddr(netip.AddrPortFrom(ip, uint16(port)))), nil
}
