package guest

import (
	"context"
	stdnet "net"
	"net/netip"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/net"
)

// LookupHost is that of a net.Resolver, for the names of this world: "zk1" is the first server and "zookeeper" all of
// them, "client1" the first program, "localhost" this one. An address stands for itself. It takes no time.
func (p *Process) LookupHost(_ context.Context, name string) ([]string, error) {
	if _, err := netip.ParseAddr(name); err == nil {
		return []string{name}, nil
	}
	if hosts := p.named(strings.ToLower(strings.TrimSuffix(name, "."))); len(hosts) > 0 {
		return hosts, nil
	}
	return nil, errNoHost(name)
}

func errNoHost(name string) error {
	return &stdnet.DNSError{Err: "no such host in this world", Name: name, IsNotFound: true}
}

func (p *Process) named(name string) []string {
	if hosts := p.ofRole(name); len(hosts) > 0 {
		return hosts
	}
	switch name {
	case "localhost":
		return []string{p.Host()}
	case "zookeeper":
		return p.serverHosts()
	}
	return append(numbered(name, "zk", p.serverHosts()), numbered(name, "client", p.Hosts())...)
}

// numbered returns the host whose number, from 1, follows the prefix in the name, if there is one.
func numbered(name, prefix string, hosts []string) []string {
	for i, host := range hosts {
		if name == prefix+strconv.Itoa(i+1) {
			return []string{host}
		}
	}
	return nil
}

func (p *Process) serverHosts() (all []string) {
	for _, a := range p.spec.Servers {
		if host, _, err := net.Addr(a).Split(); err == nil {
			all = append(all, host)
		}
	}
	return all
}

// resolve puts the first host of that name in the place of a name. What it cannot resolve it leaves to the dial to refuse.
func (p *Process) resolve(to net.Addr) net.Addr {
	name, port, err := to.Split()
	if err != nil {
		return to
	}
	hosts, err := p.LookupHost(context.Background(), name)
	if err != nil {
		return to
	}
	return net.MakeAddr(hosts[0], port)
}
