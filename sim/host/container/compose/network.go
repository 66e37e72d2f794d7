package compose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// All services share one simulated network, with one set of names, and zoobreak chooses the addresses.

// aliases returns the names that all replicas of a service have.
func (c *converter) aliases(s types.ServiceConfig) []string {
	names := []string{s.Name}
	if s.DomainName != "" {
		names = append(names, cmp.Or(s.Hostname, s.Name)+"."+s.DomainName)
	}
	for _, network := range sorting.Keys(s.Networks) {
		own := slices.Concat([]string{s.Name, s.Hostname, s.ContainerName}, attachment(s, network).Aliases)
		for _, name := range own {
			if name != "" {
				names = append(names, name+"."+c.file.Networks[network].Name)
			}
		}
		names = append(names, attachment(s, network).Aliases...)
	}
	for _, other := range c.running {
		names = append(names, namesGivenBy(other, s)...)
	}
	return names
}

func attachment(s types.ServiceConfig, network string) types.ServiceNetworkConfig {
	return *cmp.Or(s.Networks[network], &types.ServiceNetworkConfig{})
}

// namesGivenBy returns the names that the links and extra_hosts of one service have for another.
func namesGivenBy(user, s types.ServiceConfig) (names []string) {
	for _, link := range user.Links {
		if alias, ok := strings.CutPrefix(link, s.Name+":"); ok {
			names = append(names, alias)
		}
	}
	for _, name := range sorting.Keys(user.ExtraHosts) {
		if slices.ContainsFunc(fixedAddresses(s), func(f fixedAddress) bool { return slices.Contains(user.ExtraHosts[name], f.address) }) {
			names = append(names, name)
		}
	}
	return names
}

type fixedAddress struct{ key, address string }

func fixedAddresses(s types.ServiceConfig) (all []fixedAddress) {
	for _, network := range sorting.Keys(s.Networks) {
		key, a := "networks."+network, attachment(s, network)
		all = append(all, fixedAddress{key + ".ipv4_address", a.Ipv4Address}, fixedAddress{key + ".ipv6_address", a.Ipv6Address})
	}
	return slices.DeleteFunc(all, func(f fixedAddress) bool { return f.address == "" })
}

// checkNetwork finds the names and addresses of a service that would lead elsewhere than in Docker.
func (c *converter) checkNetwork(s types.ServiceConfig) error {
	return cmp.Or(c.checkAddresses(s), c.checkExtraHosts(s), c.checkLinks(s), c.checkAliases(s))
}

// checkAddresses accepts a fixed address of IPv4 that nothing seems to use.
func (c *converter) checkAddresses(s types.ServiceConfig) error {
	for _, f := range fixedAddresses(s) {
		if strings.Contains(f.address, ":") {
			return keyError(s.Name, f.key, fmt.Errorf("zoobreak chooses the addresses; remove it, and refer to %s by its name", s.Name))
		}
		subnet := f.address[:strings.LastIndex(f.address, ".")+1] // a script may append the last number
		for _, user := range c.running {
			if r := c.references[user.Name]; r.has(f.address) || r.has(subnet) {
				return keyError(s.Name, f.key, fmt.Errorf("zoobreak chooses the addresses, but %s uses %s; write the name %s there", user.Name, f.address, s.Name))
			}
		}
		c.warn("ipv4_address has no effect, because zoobreak chooses the addresses; the services must call each other by name")
	}
	return nil
}

func (c *converter) checkExtraHosts(s types.ServiceConfig) error {
	for _, name := range sorting.Keys(s.ExtraHosts) {
		isNamed := func(other types.ServiceConfig) bool { return slices.Contains(namesGivenBy(s, other), name) }
		if slices.Equal(s.ExtraHosts[name], []string{"host-gateway"}) {
			c.ignored["extra_hosts (host-gateway)"] = true
		} else if !slices.ContainsFunc(c.running, isNamed) {
			return keyError(s.Name, "extra_hosts", fmt.Errorf("%s has an address that belongs to no service; remove it, or make it an alias of a service", name))
		}
	}
	return nil
}

func ambiguous(name, a, b string) error {
	return fmt.Errorf("%s would name both %s and %s, because all services see the same names here; rename one", name, a, b)
}

func (c *converter) checkLinks(s types.ServiceConfig) error {
	for _, link := range s.Links {
		target, alias, hasAlias := strings.Cut(link, ":")
		for _, other := range c.running {
			if hasAlias && alias != target && other.Name != target && slices.Contains(c.aliases(other), alias) {
				return keyError(s.Name, "links", ambiguous(alias, target, other.Name))
			}
		}
	}
	return nil
}

// checkAliases allows several services to have one alias only within a network, where Docker too resolves it to all.
func (c *converter) checkAliases(s types.ServiceConfig) error {
	for _, network := range sorting.Keys(s.Networks) {
		for _, alias := range attachment(s, network).Aliases {
			for _, other := range c.running {
				if _, isNeighbor := other.Networks[network]; !isNeighbor && slices.Contains(c.aliases(other), alias) {
					return keyError(s.Name, "networks."+network+".aliases", ambiguous(alias, s.Name, other.Name))
				}
			}
		}
	}
	return nil
}
