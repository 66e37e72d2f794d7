package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/wire"
)

// Two names need not be two locks: "writer" rightly waits for "reader", and "table" for "row". So a holder explains the wait
// for any lock, unless the run has shown that the two are independent.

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
		for _, n := range q.nodes {
			switch {
			case n.deleted < g.from || !q.ownedAt(g, n):
			case n.isNamed(g.name):
				nodes[g] = append(nodes[g], n)
			case n.created > g.start && !taken[n]:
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

// independent reports whether no holder of one resource can be the reason for a wait for another.
func (q *queues) independent(held, awaited *resource) bool {
	if held == awaited {
		return false
	}
	if held.path != "" && awaited.path != "" {
		return !within(held.path, awaited.path) && !within(awaited.path, held.path)
	}
	// After a fault, even the holders of one lock may overlap.
	early := q.firstFault()
	return slices.ContainsFunc(held.grants, func(a *grant) bool {
		return a.from < early && slices.ContainsFunc(awaited.grants, func(b *grant) bool {
			return a.client != b.client && max(a.from, b.from) < min(a.until, b.until, early)
		})
	})
}

// mayBlock reports whether a grant can be the reason for a wait for a lock or an election.
func (m *moment) mayBlock(g *grant, name wire.Path, election bool) bool {
	find := func(name string, election bool) *resource {
		return last(m.several, func(r *resource) bool { return r.name == name && r.election == election })
	}
	awaited := find(string(name), election)
	return awaited == nil || !m.independent(find(g.name, g.election), awaited)
}

// firstFault returns its position, or checkers.Endless.
func (q *queues) firstFault() uint64 {
	if len(q.faults) == 0 {
		return checkers.Endless
	}
	return q.faults[0].On.Seq
}
