package held

import (
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/wire"
)

// Place is where the contenders for a lock or an election create their nodes.
type Place struct {
	Name     string // as declared
	Election bool
	Path     wire.Path // of the one node that all compete for, or of the parent of a queue
	queue    bool
}

func placeOf(g *Hold, node wire.Path) Place {
	p := Place{Name: g.Name, Election: g.Election, Path: node, queue: numbered.MatchString(string(node))}
	if p.queue {
		p.Path = node.Parent()
	}
	return p
}

var numbered = regexp.MustCompile(`\d{10}$`)

// IsSequential reports whether a path ends in the number of a sequential node.
func IsSequential(p wire.Path) bool { return numbered.MatchString(string(p)) }

// Has reports whether a contender's node is at the place.
func (p Place) Has(node wire.Path) bool {
	if p.queue {
		return node != "" && node != "/" && node.Parent() == p.Path
	}
	return node == p.Path
}

// Resource is a lock or an election under one declared name.
type Resource struct {
	Place // its path is empty if that is not known
	Holds []*Hold
}

// resources returns those that were ever granted, or none if there is only one.
func (x *Index) resources() (all []*Resource) {
	if !x.HoldRules {
		return nil
	}
	byName := map[Place]*Resource{}
	for _, g := range x.Holds() {
		key := Place{Name: g.Name, Election: g.Election}
		if byName[key] == nil {
			byName[key] = &Resource{Place: key}
			all = append(all, byName[key])
		}
		byName[key].Holds = append(byName[key].Holds, g)
	}
	if len(all) < 2 {
		return nil
	}
	nodes := x.nodesOfHolds()
	for _, r := range all {
		r.locate(nodes)
	}
	return all
}

// nodesOfHolds returns the nodes of ZooKeeper on which each grant may rest: those with its name, or else those that were
// created during its attempt and are not the only node of an earlier grant.
func (x *Index) nodesOfHolds() map[*Hold][]*Node {
	if !x.ZooKeeper {
		return nil
	}
	nodes, taken := map[*Hold][]*Node{}, map[*Node]bool{}
	for _, g := range x.Holds() {
		var fresh []*Node
		start := x.earliestStart(g)
		for _, n := range x.Nodes() {
			switch {
			case n.Deleted < g.From || !x.ownedAt(g, n):
			case n.isNamed(g.Name):
				nodes[g] = append(nodes[g], n)
			case n.Created > start && !taken[n]:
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
func (x *Index) earliestStart(g *Hold) uint64 {
	if g.Election || x.declaresWait[g.Client] {
		return g.Start
	}
	if before := Last(x.Holds(), func(o *Hold) bool { return o.From < g.From && o.Client == g.Client && o.Name == g.Name }); before != nil {
		return before.From
	}
	return 0
}

// locate sets the place, if there is exactly one at which all holders had a node.
func (r *Resource) locate(nodes map[*Hold][]*Node) {
	var common []Place
	for _, g := range r.Holds {
		if len(nodes[g]) == 0 { // its session may have ended before the declaration
			continue
		}
		var own []Place
		for _, n := range nodes[g] {
			if p := placeOf(g, n.Path); !slices.Contains(own, p) && (common == nil || slices.Contains(common, p)) {
				own = append(own, p)
			}
		}
		if len(own) == 0 {
			return
		}
		common = own
	}
	if len(common) == 1 {
		r.Place = common[0]
	}
}

// resource returns nil unless the run has several, and that one was granted.
func (x *Index) resource(name string, election bool) *Resource {
	return Last(x.Several(), func(r *Resource) bool { return r.Name == name && r.Election == election })
}

// placeNamed returns the place of one of several resources, if that is known.
func (x *Index) placeNamed(name string, election bool) (p Place, known bool) {
	if r := x.resource(name, election); r != nil {
		return r.Place, r.Path != ""
	}
	return Place{}, false
}

// Independent reports whether no holder of one resource can be the reason for a wait for another. Two names need
// not be two locks: "writer" rightly waits for "reader", and "table" for "row". So the run must have shown it.
func (x *Index) Independent(taken, awaited *Resource) bool {
	if taken == awaited {
		return false
	}
	if taken.Path != "" && awaited.Path != "" {
		return !Within(taken.Path, awaited.Path) && !Within(awaited.Path, taken.Path)
	}
	if x.ZooKeeper && !x.BroadWaits && x.staysAway(taken, awaited) {
		return true
	}
	// After a fault, even the holders of one lock may overlap.
	early := x.FirstFault()
	return slices.ContainsFunc(taken.Holds, func(a *Hold) bool {
		return a.From < early && slices.ContainsFunc(awaited.Holds, func(b *Hold) bool {
			return a.Client != b.Client && max(a.From, b.From) < min(a.Until, b.Until, early)
		})
	})
}

// staysAway reports whether the place of one resource is known, and no holder of another has had anything to do with it.
func (x *Index) staysAway(taken, awaited *Resource) bool {
	if awaited.Path == "" {
		return false
	}
	concerns := func(p wire.Path) bool { return Within(p, awaited.Path) || Within(awaited.Path, p) && p != "/" }
	var seen []int
	for _, g := range taken.Holds {
		if slices.Contains(seen, g.Client) {
			continue
		}
		seen = append(seen, g.Client)
		owns := func(n *Node) bool { return n.Client == g.Client && concerns(n.Path) }
		if !x.IsElsewhere(g.Client, awaited.Name, concerns) || slices.ContainsFunc(x.Nodes(), owns) {
			return false
		}
	}
	return true
}

// MayBlock reports whether a grant can be the reason for a wait for a lock or an election.
func (x *Index) MayBlock(g *Hold, name wire.Path, election bool) bool {
	awaited := x.resource(string(name), election)
	return awaited == nil || !x.Independent(x.resource(g.Name, g.Election), awaited)
}
