package compose

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Group is the services of one role. Faults such as that of a majority select within a role.
type Group struct {
	Name     string
	Kind     Kind
	Services []*Service
	Volumes  []Volume

	DependsOn     []string // other groups
	Sequential    bool     // a service depends on an earlier one of the group
	HealthAwaited bool     // a service does not start before one of these is healthy
	Replicas      []string // the groups that a workload calls together with this one

	chosen bool // by the user
}

// Containers returns those of all its services.
func (g *Group) Containers() (all container.Group) {
	for _, s := range g.Services {
		all = append(all, s.Containers...)
	}
	return all
}

// Service returns the one with a name, or nil.
func (g *Group) Service(name string) *Service {
	if i := slices.IndexFunc(g.Services, func(s *Service) bool { return s.Name == name }); i >= 0 {
		return g.Services[i]
	}
	return nil
}

func (g *Group) needs(other *Group) bool {
	has := func(name string) bool { return other.Service(name) != nil }
	return slices.ContainsFunc(g.Services, func(s *Service) bool { return slices.ContainsFunc(s.dependsOn, has) })
}

// grouping has each service in one group. Only those that the user has chosen have a name yet.
type grouping []*Group

func group(services []*Service, o Options) ([]*Group, error) {
	all, err := chosenGroups(services, o.Groups)
	if err != nil {
		return nil, err
	}
	for _, g := range slices.Clone(all) {
		at := slices.Index(all, g)
		if i := slices.IndexFunc(all[:at], func(earlier *Group) bool { return all.belongTogether(earlier, g) }); i >= 0 {
			all[i].Services = append(all[i].Services, g.Services...)
			all = slices.Delete(all, at, at+1)
		}
	}
	all.name(o.Taken)
	for _, g := range all {
		if g.Kind == Once && len(g.Containers()) > 1 {
			return nil, fmt.Errorf("services.%s: it runs once, so it can have neither replicas nor a group", g.Services[0].Name)
		}
		all.order(g)
		g.Replicas = all.replicasOf(g)
	}
	return all, nil
}

// chosenGroups returns the user's groups, and one for each other service.
func chosenGroups(services []*Service, chosen map[string][]string) (all grouping, err error) {
	groupOf := map[string]string{}
	for _, name := range sorting.Keys(chosen) {
		for _, service := range chosen[name] {
			if groupOf[service] != "" {
				return nil, fmt.Errorf("groups lists %s twice", service)
			}
			groupOf[service] = name
		}
	}
	for _, s := range services {
		name := groupOf[s.Name]
		switch i := slices.IndexFunc(all, func(g *Group) bool { return g.Name == name }); {
		case name == "" || i < 0:
			all = append(all, &Group{Name: name, Kind: s.kind, Services: []*Service{s}, Volumes: s.shared, chosen: name != ""})
		case all[i].Kind != s.kind || !slices.Equal(all[i].Volumes, s.shared):
			return nil, fmt.Errorf("groups.%s: %s and %s must both be servers or both be clients, and share the same volumes", name, all[i].Services[0].Name, s.Name)
		default:
			all[i].Services = append(all[i].Services, s)
		}
	}
	return all, nil
}

// belongTogether never joins groups of which one waits for the other, so the dependencies of roles have no cycle.
func (all grouping) belongTogether(a, b *Group) bool {
	if a.chosen || b.chosen || a.Kind == Once {
		return false
	}
	alike := a.Services[0].runsLike(b.Services[0]) && slices.Equal(a.Volumes, b.Volumes)
	return alike && !all.waitingFor(a)[b] && !all.waitingFor(b)[a]
}

// runsLike reports whether two services run the same program of the same image, in the same part.
func (s *Service) runsLike(other *Service) bool {
	return s.kind == other.kind && s.program == other.program && s.Containers[0].Image.Digest == other.Containers[0].Image.Digest
}

// waitingFor returns a group, and all that depend on it directly or through others.
func (all grouping) waitingFor(awaited *Group) map[*Group]bool {
	dependents := map[string][]*Group{} // by service
	for _, g := range all {
		for _, s := range g.Services {
			for _, name := range s.dependsOn {
				dependents[name] = append(dependents[name], g)
			}
		}
	}
	reached := map[*Group]bool{}
	var visit func(*Group)
	visit = func(g *Group) {
		if reached[g] {
			return
		}
		reached[g] = true
		for _, s := range g.Services {
			for _, dependent := range dependents[s.Name] {
				visit(dependent)
			}
		}
	}
	visit(awaited)
	return reached
}

// order sets what a group waits for, and puts each of its services after those that it depends on. Compose allows no cycle.
func (all grouping) order(g *Group) {
	for _, other := range all {
		if other != g && g.needs(other) {
			g.DependsOn = append(g.DependsOn, other.Name)
		}
	}
	var sorted []*Service
	var visit func(*Service)
	visit = func(s *Service) {
		if s == nil || slices.Contains(sorted, s) {
			return
		}
		for _, name := range s.dependsOn {
			visit(g.Service(name))
		}
		sorted = append(sorted, s)
	}
	for _, s := range g.Services {
		visit(s)
		g.HealthAwaited = g.HealthAwaited || s.healthAwaited
	}
	g.Services, g.Sequential = sorted, g.needs(g)
}

// name names the groups, first those that can keep the name of their only service.
func (all grouping) name(taken []string) {
	isFree := func(name string) bool {
		return !slices.Contains(taken, name) && !slices.ContainsFunc(all, func(g *Group) bool { return g.Name == name })
	}
	for _, g := range all {
		if own := g.Services[0].Name; g.Name == "" && len(g.Services) == 1 && own == roleName(own) && isFree(own) {
			g.Name = own
		}
	}
	for _, g := range all {
		base := cmp.Or(roleName(commonWords(g.Services)), roleName(g.Services[0].Name), "service")
		name := base
		for n := 1; !isFree(name); n++ {
			name = base + "-" + strings.Repeat("z", n/26) + string(rune('a'+n%26))
		}
		g.Name = cmp.Or(g.Name, name)
	}
}

var (
	notInName = regexp.MustCompile(`[^a-z0-9]+`)
	word      = regexp.MustCompile(`[A-Za-z]+|.`)
)

// roleName returns a name that begins and ends with a letter, or "".
func roleName(text string) string {
	return strings.Trim(notInName.ReplaceAllString(strings.ToLower(text), "-"), "-0123456789")
}

// commonWords returns the whole words with which the names of all services begin.
func commonWords(services []*Service) string {
	common := word.FindAllString(services[0].Name, -1)
	for _, s := range services {
		words, n := word.FindAllString(s.Name, -1), 0
		for n < min(len(common), len(words)) && common[n] == words[n] {
			n++
		}
		common = common[:n]
	}
	return strings.Join(common, "")
}
