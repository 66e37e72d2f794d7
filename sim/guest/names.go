package guest

import (
	"context"
	"errors"
	stdnet "net"
	"net/netip"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/net"
)

// LookupHost is that of a net.Resolver, for the names of this world: "zk1" is the first server and "zookeeper" all of
// them, "client1" the first program, "localhost" this one. An address stands for itself. It takes no time,
// and fails only for an unknown name, unless a fault disturbs it.
//
// Every lookup of a guest comes here: those of Dial, and in tier B those of package net.
func (p *Process) LookupHost(ctx context.Context, name string) ([]string, error) {
	if _, err := netip.ParseAddr(name); err == nil {
		return []string{name}, nil
	}
	canonical := strings.ToLower(strings.TrimSuffix(name, "."))
	if canonical != "localhost" { // which needs no name server
		if err := p.queryDNS(ctx, name); err != nil {
			return nil, err
		}
	}
	if hosts := p.named(canonical); len(hosts) > 0 {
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
			all = append(all, p.spec.DNS.addressOf(host))
		}
	}
	return all
}

// isLocal reports whether the host part of an address means this process's own machine.
func (p *Process) isLocal(host string) bool {
	ip, _ := netip.ParseAddr(strings.Trim(host, "[]"))
	return host == "" || host == "localhost" || host == p.Host() || ip.IsLoopback() || ip.IsUnspecified()
}

// resolve replaces a name by its first host, and a loopback address by the process's own. It leaves
// a malformed address or an unknown name for connect to refuse, and returns only other failures.
func (p *Process) resolve(ctx context.Context, to net.Addr) (net.Addr, error) {
	name, port, err := to.Split()
	if err != nil {
		return to, nil
	}
	if p.isLocal(name) {
		return net.MakeAddr(p.Host(), port), nil
	}
	hosts, err := p.LookupHost(ctx, name)
	var dns *stdnet.DNSError
	switch {
	case err == nil:
		return net.MakeAddr(hosts[0], port), nil
	case errors.As(err, &dns) && dns.IsNotFound:
		return to, nil
	}
	return to, err
}
