package programs

import "slices"

// resource is a lock or an election under one declared name.
type resource struct {
	place  // its path is empty if that is not known
	grants []*grant
}

// resources returns those that were ever granted, or none if there is only one.
func (q *queues) resources() (all []*resource) {
	if !q.holdRules {
		return nil
	}
	byName := map[place]*resource{}
	for _, g := range q.grants {
		key := place{name: g.name, election: g.election}
		if byName[key] == nil {
			byName[key] = &resource{place: key}
			all = append(all, byName[key])
		}
		byName[key].grants = append(byName[key].grants, g)
	}
	if len(all) < 2 {
		return nil
	}
	nodes := q.nodesOfGrants()
	for _, r := range all {
		r.locate(nodes)
	}
	return all
}

// nodesOfGrants returns the nodes of ZooKeeper on which each grant may rest: those with its name, or else those that were
// created during its attempt and are not the only node of an earlier grant.
func (q *queues) nodesOfGrants() map[*grant][]*ephemeral {
	if !q.hasSessions() {
		return nil
	}
	nodes, taken := map[*grant][]*ephemeral{}, map[*ephemeral]bool{}
	for _, g := range q.grants {
		var fresh []*ephemeral
		start := q.earliestStart(g)
		for _, n := range q.nodes {
			switch {
			case n.deleted < g.from || !q.ownedAt(g, n):
			case n.isNamed(g.name):
				nodes[g] = append(nodes[g], n)
			case n.created > start && !taken[n]:
				fresh = append(fresh, n)
			}
		}
		if nodes[g] == nil {
			nodes[g] = fresh
		}
		if len(nodes[g]) == 1 {
			taken[nodes[g][0]] = true
		}
	}
	return nodes
}

// earliestStart returns the position before which an attempt cannot have begun. One that was not declared may have gone on
// while its process used other locks.
func (q *queues) earliestStart(g *grant) uint64 {
	if g.election || q.contenders[g.client] {
		return g.start
	}
	if before := last(q.grants, func(o *grant) bool { return o.from < g.from && o.client == g.client && o.name == g.name }); before != nil {
		return before.from
	}
	return 0
}

// locate sets the place, if there is exactly one at which all holders had a node.
func (r *resource) locate(nodes map[*grant][]*ephemeral) {
	var common []place
	for _, g := range r.grants {
		if len(nodes[g]) == 0 { // its session may have ended before the declaration
			continue
		}
		var own []place
		for _, n := range nodes[g] {
			if p := placeOf(g, n.path); !slices.Contains(own, p) && (common == nil || slices.Contains(common, p)) {
				own = append(own, p)
			}
		}
		if len(own) == 0 {
			return
		}
		common = own
	}
	if len(common) == 1 {
		r.place = common[0]
	}
}

// resource returns nil unless the run has several, and that one was granted.
func (q *queues) resource(name string, election bool) *resource {
	return last(q.several, func(r *resource) bool { return r.name == name && r.election == election })
}

// placeNamed returns the place of one of several resources, if that is known.
func (q *queues) placeNamed(name string, election bool) (p place, known bool) {
	if r := q.resource(name, election); r != nil {
		return r.place, r.path != ""
	}
	return place{}, false
}
