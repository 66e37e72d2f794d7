package cause

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// tree is the part of the service's tree that a violation is about.
type tree struct {
	nodes       []wire.Path     // that the evidence names, or that hold its items
	items       []string        // the ids of those items
	itemNodes   []wire.Path     // the nodes that hold them
	names       []string        // of those items and nodes, as a call would have them
	pivots      []*history.Fact // the changes that a reader may have missed
	changes     []change        // all up to the violation, in order
	requests    map[requestID][]*history.Op
	directories map[wire.Path]bool // the nodes that have had a child

	stuck    *item       // see findStuckItem; may be nil
	nextStep *history.Op // that has moved another item on from its state
}

type change struct {
	*history.Fact
	in *held.Transaction
}

type requestID struct {
	session wire.SessionID
	xid     int32
}

// findNodes fills c.tree. If the evidence names no node, it takes those of the last requests before it.
func (c *chooser) findNodes(anchors []moment) {
	t := &c.tree
	t.read(c.index, c.Until)
	for _, f := range c.Facts {
		switch t.addNode(f.Path); {
		case f.Guest == nil:
		case ItemOf(f) != "":
			t.addItem(ItemOf(f))
		case f.Kind == history.NodeChanged && c.breaksRule(f):
			t.names = append(t.names, path.Base(string(f.Path)))
		}
	}
	t.addItem(c.Subject)
	for _, op := range c.Ops {
		t.addNode(cmp.Or(op.Path, wire.Path(op.Name)))
	}
	if slices.ContainsFunc(t.changes, func(x change) bool { return t.near(x.Path) }) {
		return
	}
	for _, a := range anchors {
		for _, m := range slices.Backward(c.trails[a.process]) {
			if m.Op != nil && m.Op.Path != "" && (c.Stalled || m.position < a.position) {
				t.addNode(m.Op.Path)
				t.addNode(parent(m.Op.Path))
				break
			}
		}
	}
}

func (t *tree) read(x *held.Index, until uint64) {
	t.directories = map[wire.Path]bool{}
	for _, txn := range x.Transactions() {
		for _, f := range txn.Changes {
			if txn.Seq <= until {
				t.changes, t.directories[parent(f.Path)] = append(t.changes, change{f, txn}), true
			}
		}
	}
	t.requests = map[requestID][]*history.Op{}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Wire && op.Client != 0 && op.Xid > 0 && x.Annotations.Request(op.Call) != nil {
			id := requestID{op.Session, op.Xid}
			t.requests[id] = append(t.requests[id], op)
		}
	}
}

// requestOf returns the request that made a transaction, or nil. Some libraries, such as kazoo, count xids anew on each connection.
func (t *tree) requestOf(txn *held.Transaction) *history.Op {
	for _, op := range slices.Backward(t.requests[requestID{txn.Session, txn.Xid}]) {
		if op.Call < txn.Seq && (op.Status != history.Fail || len(txn.Changes) == 0) {
			return op
		}
	}
	return nil
}

func (t *tree) addNode(p wire.Path) {
	if p != "" && p != "/" && !slices.Contains(t.nodes, p) {
		t.nodes = append(t.nodes, p)
	}
}

// addItem guesses the nodes of an item from their names and data.
func (t *tree) addItem(item string) {
	if item == "" || slices.Contains(t.items, item) {
		return
	}
	t.items, t.names = append(t.items, item), append(t.names, item)
	for _, x := range t.changes {
		if HasWord(string(x.Path), item) || HasWord(x.Guest.Data, item) {
			t.addItemNode(x.Path)
		}
	}
}

func (t *tree) addItemNode(p wire.Path) {
	t.addNode(p)
	t.itemNodes = append(t.itemNodes, p)
}

// parent accepts any name, such as that of a lock.
func parent(p wire.Path) wire.Path { return wire.Path(path.Dir(string(p))) }

// near reports whether a path is one of the nodes, below one, or the parent of one.
func (t *tree) near(p wire.Path) bool {
	return slices.ContainsFunc(t.nodes, func(n wire.Path) bool { return held.Within(p, n) || p == parent(n) })
}

// concerns reports whether an event may have to do with the nodes. A sibling does: it is a rival in a lock or a queue.
// But the many items that pass a stuck one say nothing about it.
func (c *chooser) concerns(e Event) bool {
	var p wire.Path
	switch {
	case isSetWatches(e.Op), e.Op != nil && (held.IsClose(e.Op) || c.tree.createsDirectory(e.Op)):
		return false
	case e.Call != nil:
		return len(c.tree.changes) == 0 || len(c.tree.nodes) == 0 || c.tree.isNamedIn(e.Call.Request)
	case e.Op != nil && e.Op.Path == "" && c.Stalled && len(c.tree.itemNodes) > 0: // a multi
		return c.namesItem(e.Op)
	case e.Op != nil:
		p = e.Op.Path
	case e.Fact != nil:
		p = e.Fact.Path
	}
	if p == "" || len(c.tree.nodes) == 0 || c.tree.near(p) {
		return true
	}
	followsItem := c.Stalled && len(c.tree.itemNodes) > 0
	return !followsItem && parent(p) != "/" && c.tree.near(parent(p))
}

func (t *tree) createsDirectory(op *history.Op) bool {
	return strings.HasPrefix(op.Name, wire.OpCreate.String()) && t.directories[op.Path]
}

// addChange adds the request that made a change, or else the change itself.
func (c *chooser) addChange(x change, rank int) {
	if op := c.tree.requestOf(x.in); op != nil {
		c.add(Event{Op: op}, rank)
		c.involve(op.Client, rank+2)
	} else if !c.cites(x) {
		c.add(Event{Fact: x.Fact}, rank)
	}
}

// cites reports whether some server's report of a change is evidence.
func (c *chooser) cites(x change) bool {
	return slices.ContainsFunc(c.Facts, func(f *history.Fact) bool { return f == x.Fact || f.Zxid != 0 && f.Zxid == x.Zxid && f.Path == x.Path })
}

// addWriters adds the changes that are evidence, the last ones of each node, and the last ones below the nodes.
func (c *chooser) addWriters() {
	const ofEach, below = 2, 3
	t, taken, cited, others := &c.tree, map[wire.Path]int{}, 0, 0
	for _, x := range slices.Backward(t.changes) {
		switch {
		case c.cites(x) && t.stuck != nil && !t.near(x.Path): // the items that have moved on
			c.addChange(x, 4)
		case c.cites(x):
			t.pivots = append(t.pivots, x.Fact)
			if !c.breaksRule(x.Fact) {
				cited++
			}
			c.addChange(x, min(cited, 4))
			c.addBasis(x)
			c.addLastRight(x)
		case t.directories[x.Path] && x.Guest.Event == wire.NodeCreated:
		case slices.Contains(t.nodes, x.Path):
			if taken[x.Path] == 0 {
				t.pivots = append(t.pivots, x.Fact)
			}
			if taken[x.Path] < ofEach {
				c.addChange(x, 1+taken[x.Path]+cited/2)
			}
		case t.near(x.Path) && others < below:
			c.addChange(x, 3+others)
			others++
		}
		taken[x.Path]++
	}
	if c.Stalled {
		c.addBlocker()
		c.addClaims()
	}
}

// breaksRule reports whether a change that is evidence belongs to the transaction with which the evidence ends.
func (c *chooser) breaksRule(f *history.Fact) bool {
	last := c.Facts[len(c.Facts)-1]
	return last.Seq == c.Until && (f == last || f.Zxid != 0 && f.Zxid == last.Zxid)
}

// addBasis adds what the author of a change had read, if that change itself breaks the rule.
func (c *chooser) addBasis(x change) {
	if op := c.tree.requestOf(x.in); op != nil && c.breaksRule(x.Fact) {
		c.involve(op.Client, 0)
		write := moment{Event{Op: op}, op.Client, op.Call, op.CallAt}
		c.addTrail(write, 1)
		for _, m := range slices.Backward(c.ownTrail(write)) {
			if m.Op != nil && wouldSee(m.Op, x.Fact) {
				c.add(m.Event, 1)
				return
			}
		}
	}
}

// addListedChildren adds the creation of the newest nodes in a list of children whose change broke a property.
func (c *chooser) addListedChildren() {
	const newest = 3
	listed, found := map[wire.Path]bool{}, 0
	for _, r := range c.Reads {
		for _, child := range r.After.Children {
			listed[wire.Path(path.Join(r.Path, child))] = r.Changed
		}
	}
	for _, x := range slices.Backward(c.tree.changes) {
		if listed[x.Path] && x.Guest.Event == wire.NodeCreated && found < newest {
			c.addChange(x, 2)
			delete(listed, x.Path)
			found++
		}
	}
}

// addBlocker adds the creation of the oldest ephemeral node that is left, for which all others in a line wait.
func (c *chooser) addBlocker() {
	n := held.First(c.index.Nodes(), func(n *held.Node) bool { return n.Created < c.Until && n.Deleted > c.Until && c.tree.near(n.Path) })
	if n == nil || !slices.Contains(c.Facts, c.index.Awaited) {
		return
	}
	for _, x := range slices.Backward(c.tree.changes) {
		if x.Path == n.Path && x.Guest.Event == wire.NodeCreated {
			c.addChange(x, 2)
			c.involve(n.Client, 1)
			return
		}
	}
}

// addClaims adds the creation of each node that is left, and is named after a node of the stuck item. Such a lock or claim keeps
// the others from the item, although it has nothing of its data.
func (c *chooser) addClaims() {
	seen := map[wire.Path]bool{}
	for _, x := range slices.Backward(c.tree.changes) {
		name := path.Base(string(x.Path))
		namesake := func(p wire.Path) bool { return path.Base(string(p)) == name }
		if seen[x.Path] || x.Guest.Event == wire.NodeDataChanged || slices.Contains(c.tree.itemNodes, x.Path) {
			continue
		}
		if seen[x.Path] = true; x.Guest.Event == wire.NodeCreated && slices.ContainsFunc(c.tree.itemNodes, namesake) && numbered.MatchString(name) {
			c.addChange(x, 1)
		}
	}
}

// addReaders involves each process that reads a changed node or lists its parent, and adds its reads on both sides of the change.
func (c *chooser) addReaders() {
	const maxPivots = 4
	unblamed := !slices.Contains(sorting.Sorted(maps.Values(c.involved)), 0)
	for _, process := range sorting.Keys(c.trails) {
		for _, pivot := range c.tree.pivots[:min(len(c.tree.pivots), maxPivots)] {
			reads := readsAround(c.trails[process], pivot)
			if process == 0 || len(reads) == 0 {
				continue
			}
			if c.involve(process, 3); unblamed {
				c.involve(process, 0)
			}
			for _, op := range reads {
				c.add(Event{Op: op}, c.involved[process]+2)
			}
			if last := reads[len(reads)-1]; last.Zxid < pivot.Zxid { // it has never read again
				c.add(Event{Op: last}, c.involved[process])
			}
		}
	}
	if unblamed && c.Stalled && c.index.Annotations != nil { // the one that should have read them may never have
		for _, s := range c.index.Annotations.Sleeps {
			c.involve(s.Client, 2)
		}
	}
}

// readsAround returns the last read that came too early to see a change, and the first that saw it.
func readsAround(trail []moment, change *history.Fact) (reads []*history.Op) {
	for _, m := range trail {
		if m.Op == nil || !wouldSee(m.Op, change) {
			continue
		}
		if m.Op.Zxid >= change.Zxid {
			return append(reads, m.Op)
		}
		reads = []*history.Op{m.Op}
	}
	return reads
}

// wouldSee reports whether a request is an answered read whose result a change affects.
func wouldSee(op *history.Op, change *history.Fact) bool {
	switch {
	case !held.IsAnswered(op) || !isRead(op):
		return false
	case isListing(op):
		return op.Path == parent(change.Path) && (change.Guest == nil || change.Guest.Event != wire.NodeDataChanged)
	}
	return op.Path == change.Path
}

func isRead(op *history.Op) bool {
	return isListing(op) || op.Name == wire.OpGetData.String() || op.Name == wire.OpExists.String()
}

func isListing(op *history.Op) bool { return strings.HasPrefix(op.Name, wire.OpGetChildren.String()) }

// linkLateCommits sets Step.LateCommit.
func (c *chooser) linkLateCommits() {
	for _, txn := range c.index.Transactions() {
		write := c.tree.requestOf(txn)
		if write == nil || txn.Seq <= c.Until || len(txn.Changes) == 0 {
			continue
		}
		if i := slices.IndexFunc(c.steps, func(s Step) bool { return s.Op == write }); i >= 0 {
			c.steps[i].LateCommit = txn
		}
	}
}

// linkCommits sets Step.Commit and Step.Overtaken.
func (c *chooser) linkCommits() {
	for _, x := range c.tree.changes {
		write := c.tree.requestOf(x.in)
		i := slices.IndexFunc(c.steps, func(s Step) bool { return s.Fact == x.Fact || write != nil && s.Op == write })
		if i >= 0 && write != nil {
			c.steps[i].Commit = x.in
		}
		if i < 0 && !c.cites(x) {
			continue
		}
		for j, s := range c.steps {
			if op := s.Op; op != nil && wouldSee(op, x.Fact) && op.Zxid < x.Zxid && op.Call < x.Seq && x.Seq < op.Return {
				c.steps[j].Overtaken = true
			}
		}
	}
}
