package isolation

// view is the part of the graph that a walk may use.
type view struct {
	upTo     Dependency // the last of WW, WR and RW that it has
	realTime bool       // it has the edges of real time, or those of sessions in their place
	// spaced forbids two rw edges in a row. Each node then has two vertices, the second for a walk that arrives by an rw edge.
	spaced bool
}

// follow reports whether a walk may take an edge, and whether its last dependency is then an rw edge.
func (v view) follow(afterRW bool, d Dependency) (nowAfterRW, ok bool) {
	switch d {
	case onward:
		return afterRW, true
	case RealTime, Session:
		return false, v.realTime
	}
	return d == RW, d <= v.upTo && !(d == RW && afterRW && v.spaced)
}

func (v view) vertex(node int32, afterRW bool) int32 {
	switch {
	case !v.spaced:
		return node
	case afterRW:
		return 2*node + 1
	}
	return 2 * node
}

func (v view) node(vertex int32) (node int32, afterRW bool) {
	if v.spaced {
		return vertex / 2, vertex%2 == 1
	}
	return vertex, false
}

// components are the strongly connected components of a view. No edge leads to a component with a higher number.
type components struct {
	view
	number []int32 // by vertex, from 1
	cyclic bool    // one of them has several vertices
}

func (c *components) of(node int32, afterRW bool) int32 { return c.number[c.vertex(node, afterRW)] }

// tarjan is Tarjan's algorithm with an explicit stack, since a path can be as long as the history.
type tarjan struct {
	*graph
	components
	index          []int32 // by vertex: when it was reached, from 1
	open           []int32 // the vertices that are reached, and in no component yet
	path           []visit
	reached, count int32
}

type visit struct {
	vertex, low int32
	next, end   int32 // its edges that are left
}

// components begins at the last transaction, so that the numbers follow time where the edges leave a choice.
func (g *graph) components(v view) *components {
	size := v.vertex(g.nodes(), false)
	t := tarjan{graph: g, components: components{view: v, number: make([]int32, size)}, index: make([]int32, size)}
	for node := g.txns - 1; node >= 0; node-- {
		if root := v.vertex(node, false); t.index[root] == 0 {
			t.explore(root)
		}
	}
	result := t.components
	return &result
}

func (t *tarjan) explore(root int32) {
	for t.enter(root); len(t.path) > 0; {
		top := &t.path[len(t.path)-1]
		if top.next == top.end {
			t.leave()
			continue
		}
		e := &t.edges[top.next]
		top.next++
		_, afterRW := t.node(top.vertex)
		afterRW, ok := t.follow(afterRW, e.dependency)
		switch to := t.vertex(e.to.txn, afterRW); {
		case !ok:
		case t.index[to] == 0:
			t.enter(to)
		case t.number[to] == 0:
			top.low = min(top.low, t.index[to])
		}
	}
}

func (t *tarjan) enter(vertex int32) {
	node, _ := t.node(vertex)
	t.reached++
	t.index[vertex] = t.reached
	t.open = append(t.open, vertex)
	t.path = append(t.path, visit{vertex, t.reached, t.first[node], t.first[node+1]})
}

func (t *tarjan) leave() {
	top := t.path[len(t.path)-1]
	t.path = t.path[:len(t.path)-1]
	if top.low < t.index[top.vertex] {
		parent := &t.path[len(t.path)-1]
		parent.low, t.cyclic = min(parent.low, top.low), true
		return
	}
	t.count++
	for t.number[top.vertex] == 0 {
		t.number[t.open[len(t.open)-1]] = t.count
		t.open = t.open[:len(t.open)-1]
	}
}
