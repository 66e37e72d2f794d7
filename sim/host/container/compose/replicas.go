package compose

import "slices"

// Which services a workload should call. Roles do not answer that: a service and its dependency are never in one.

// replicasOf returns the groups that only their dependency keeps apart from g, and that seem to hold its data.
// A group that the user has chosen is complete.
func (all grouping) replicasOf(g *Group) (names []string) {
	if g.chosen {
		return nil
	}
	cluster, candidates := slices.Clone(g.Services), all.waitingFor(g)
	delete(candidates, g)
	for i := 0; i < len(cluster); i++ { // a replica may name only another replica
		member := cluster[i]
		isReplica := func(s *Service) bool { return s.replicates(member) }
		for _, other := range all {
			if candidates[other] && every(other.Services, isReplica) {
				delete(candidates, other)
				names = append(names, other.Name)
				cluster = append(cluster, other.Services...)
			}
		}
	}
	return names
}

// replicates lets numbered services differ in their programs: all but the first often start with a script that joins the cluster.
func (s *Service) replicates(other *Service) bool {
	if s.kind != other.kind || s.Containers[0].Image.Digest != other.Containers[0].Image.Digest || !s.sharesPort(other) {
		return false
	}
	return isSameStem(s.Name, other.Name) || s.program == other.program && s.isRelated(other)
}

func every(services []*Service, holds func(*Service) bool) bool {
	return !slices.ContainsFunc(services, func(s *Service) bool { return !holds(s) })
}

// sharesPort reports whether a client could call both on one port, as far as their ports are known.
func (s *Service) sharesPort(other *Service) bool {
	own, others := s.Containers[0].Ports, other.Containers[0].Ports
	return len(own) == 0 || len(others) == 0 || slices.ContainsFunc(own, func(port uint16) bool { return slices.Contains(others, port) })
}

// Stranger returns a service that shows no relation to any other of the group, or "". A group that the user has chosen has none.
func (g *Group) Stranger() string {
	if g.chosen || len(g.Services) == 1 {
		return ""
	}
	for _, s := range slices.Backward(g.Services) {
		if every(g.Services, func(other *Service) bool { return other == s || !s.isRelated(other) }) {
			return s.Name
		}
	}
	return ""
}

// Group returns the one with a name, or nil.
func (p *Project) Group(name string) *Group {
	if i := slices.IndexFunc(p.Groups, func(g *Group) bool { return g.Name == name }); i >= 0 {
		return p.Groups[i]
	}
	return nil
}

// IsReplica reports whether a group is among the Replicas of another.
func (p *Project) IsReplica(name string) bool {
	return slices.ContainsFunc(p.Groups, func(g *Group) bool { return slices.Contains(g.Replicas, name) })
}

// LikelyStore returns the group of servers that a workload most likely calls: one that has a volume, and of those the largest.
func (p *Project) LikelyStore() (name string) {
	var best []int
	for _, g := range p.Groups {
		size := len(g.Containers())
		for _, replica := range g.Replicas {
			size += len(p.Group(replica).Containers())
		}
		rank := []int{min(len(g.Containers()[0].Dirs), 1), size}
		if g.Kind == Server && !p.IsReplica(g.Name) && slices.Compare(rank, best) > 0 {
			name, best = g.Name, rank
		}
	}
	return name
}
