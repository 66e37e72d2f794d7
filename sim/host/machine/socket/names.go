package socket

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/net/simnet"
)

// Names is the host names of a world. The zero value knows only localhost.
type Names struct {
	Named  []NamedHost // these answer before the groups
	Groups []Group     // the first that has a name or a host answers for it
	Faults *NameFaults // nil: none
	// Hides, if set, is called for each host that a lookup finds, and reports whether to leave it out.
	Hides func(host string) bool
	// Deployed is shared by all hosts of a world. Own is the host that looks names up, whose own name never moves.
	Deployed *Deployed
	Own      string
}

// Deployed is what deploys have done to the names of a world. The zero value is nothing, and so is nil.
type Deployed struct {
	Added []NamedHost
	Moved map[string]string // the host that has the names of another
}

func (d *Deployed) added() []NamedHost {
	if d == nil {
		return nil
	}
	return d.Added
}

// holderOf returns the host that has the names of one now.
func (n Names) holderOf(host string) string {
	if n.Deployed == nil || host == n.Own {
		return host
	}
	return cmp.Or(n.Deployed.Moved[host], host)
}

// NamedHost is a host with any names. The first is that of its address, and other hosts may have the same ones.
type NamedHost struct {
	Host  string
	Names []string
}

// Group is hosts that are named alike.
type Group struct {
	All   string // the name of all of them; empty: none
	Each  string // followed by a number from 1, the name of one
	Hosts []string
}

// RoleGroups returns a group for each role, given the hosts of each: "store" names all, and "store2" the second.
func RoleGroups(roles map[string][]string) (groups []Group) {
	for _, role := range slices.Sorted(maps.Keys(roles)) {
		groups = append(groups, Group{All: role, Each: role, Hosts: roles[role]})
	}
	return groups
}

// IsLocalhost reports whether name is localhost, which needs no name server.
func IsLocalhost(name string) bool {
	return strings.EqualFold(strings.TrimSuffix(name, "."), "localhost")
}

// Lookup returns the current addresses of a name, or nil. Case and a final dot are ignored.
func (n Names) Lookup(name string) (addresses []string) {
	if IsLocalhost(name) {
		return []string{loopback4.String()}
	}
	for _, host := range n.hosts(strings.TrimSuffix(name, ".")) {
		host = n.holderOf(host)
		if n.Hides == nil || !n.Hides(host) {
			addresses = append(addresses, n.Faults.AddressOf(host))
		}
	}
	return addresses
}

func (n Names) hosts(name string) (named []string) {
	for _, h := range slices.Concat(n.Named, n.Deployed.added()) {
		if slices.ContainsFunc(h.Names, func(own string) bool { return strings.EqualFold(own, name) }) {
			named = append(named, h.Host)
		}
	}
	if named != nil {
		return named
	}
	for _, g := range n.Groups {
		if g.All != "" && len(g.Hosts) > 0 && strings.EqualFold(name, g.All) {
			return g.Hosts
		}
	}
	for _, g := range n.Groups {
		for i := range g.Hosts {
			if strings.EqualFold(name, g.nameOf(i)) {
				return g.Hosts[i : i+1]
			}
		}
	}
	return nil
}

func (g Group) nameOf(i int) string { return g.Each + strconv.Itoa(i+1) }

// Reverse returns the name of the host that has an address now, or "".
func (n Names) Reverse(address netip.Addr) string {
	if address.IsLoopback() {
		return "localhost"
	}
	for _, h := range slices.Concat(n.Named, n.Deployed.added()) {
		if n.Faults.AddressOf(h.Host) == address.Unmap().String() {
			return h.Names[0]
		}
	}
	for _, g := range n.Groups {
		for i, host := range g.Hosts {
			if n.Faults.AddressOf(host) == address.Unmap().String() {
				return g.nameOf(i)
			}
		}
	}
	return ""
}

// NameFaults is what faults have done to the names and addresses of a world. It implements sim.DNS. The zero value has no
// faults, and nor has nil.
type NameFaults struct {
	// Watch, if set, sees each query of a host, and calls answer when the name server may go on.
	Watch func(host *simnet.Host, answer func())

	moves        []move // oldest first
	disturbances []*disturbance
}

// move is a host's change of address. In the simulated network the host keeps its first address.
type move struct {
	host, from, to string
	mattered       *int
}

// disturbance is a fault of one host's lookups.
type disturbance struct {
	host     string
	extra    time.Duration
	fail     bool
	mattered *int
}

// Move gives a host a new address. Each connection that its earlier address refuses counts in mattered.
func (f *NameFaults) Move(host, address string, mattered *int) {
	f.moves = append(f.moves, move{host, f.AddressOf(host), address, mattered})
}

// Disturb makes the lookups of a host take longer, or fail, until lift is called. Each counts in mattered.
func (f *NameFaults) Disturb(host string, extra time.Duration, fail bool, mattered *int) (lift func()) {
	d := &disturbance{host, extra, fail, mattered}
	f.disturbances = append(f.disturbances, d)
	return func() {
		f.disturbances = slices.DeleteFunc(f.disturbances, func(x *disturbance) bool { return x == d })
	}
}

// AddressOf returns the current address of a host.
func (f *NameFaults) AddressOf(host string) string {
	if f != nil {
		for _, m := range slices.Backward(f.moves) {
			if m.host == host {
				return m.to
			}
		}
	}
	return host
}

// hostAt returns the host that packets to an address reach, unless that host has moved away.
func (f *NameFaults) hostAt(address string) (host string, vacated bool) {
	if f != nil {
		for _, m := range slices.Backward(f.moves) {
			switch address {
			case m.to:
				return m.host, false
			case m.from:
				*m.mattered++
				return "", true
			}
		}
	}
	return address, false
}

// Query counts a lookup that a host begins now, and returns its delay and whether it fails.
func (f *NameFaults) Query(host string) (extra time.Duration, fail bool) {
	if f != nil {
		for _, d := range f.disturbances {
			if d.host == host {
				*d.mattered++
				extra, fail = extra+d.extra, fail || d.fail
			}
		}
	}
	return extra, fail
}
