package cause

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// A condition such as "all jobs are done" does not say which job is not. This file finds it by comparing the courses of items.

// item is the nodes that have one name, such as /jobs/7 and /claims/7.
type item struct {
	name       string
	kind       string               // equal for items that began in one directory, and whose names both have a number or not
	nodes      map[wire.Path]string // the shape of each that exists
	stages     []stage
	persistent bool // it has had a node that is not ephemeral
}

// stage is the state in which a transaction leaves an item.
type stage struct {
	state string // equal for items that differ only in numbers and ids
	change
}

func (it *item) last() stage { return it.stages[len(it.stages)-1] }

// isVariable reports whether an item may be a node such as /app/config, which has nothing in common with its siblings.
func (it *item) isVariable() bool {
	return !numbered.MatchString(it.name) && !slices.ContainsFunc(it.stages, func(s stage) bool { return s.Path != it.stages[0].Path })
}

var numbered = regexp.MustCompile(`[\w.-]*\d[\w.-]*`)

func shape(text string) string { return numbered.ReplaceAllString(text, "#") }

// courses returns the items in the order in which they appeared.
func (c *chooser) courses() (all []*item) {
	byName, ephemeral := map[string]*item{}, map[wire.Path]bool{}
	for _, n := range c.index.Nodes() {
		ephemeral[n.Path] = true
	}
	for _, x := range c.tree.changes {
		name, dir := path.Base(string(x.Path)), shape(string(parent(x.Path)))
		if c.tree.directories[x.Path] && !numbered.MatchString(name) { // it is part of the layout
			continue
		}
		if byName[name] == nil {
			byName[name] = &item{name: name, kind: fmt.Sprint(dir, numbered.MatchString(name)), nodes: map[wire.Path]string{}}
			all = append(all, byName[name])
		}
		it := byName[name]
		switch x.Guest.Event {
		case wire.NodeCreated: // its first data is what the item is, and not how far it has come
			it.nodes[x.Path] = dir
		case wire.NodeDeleted:
			delete(it.nodes, x.Path)
		default:
			it.nodes[x.Path] = dir + "=" + shape(x.Guest.Data)
		}
		if len(it.stages) > 0 && it.last().in == x.in {
			it.stages = it.stages[:len(it.stages)-1]
		}
		state := it.kind + ":" + strings.Join(sorting.Sorted(maps.Values(it.nodes)), ",")
		it.stages, it.persistent = append(it.stages, stage{state, x}), it.persistent || !ephemeral[x.Path]
	}
	return all
}

// exit is how items leave a state for good.
type exit struct {
	requests []*history.Op
	near     bool // one of them has then ended near the nodes of the violation
}

// exits returns them for each state that an item has passed on its way to a final one, in which most that reach it stay.
func (c *chooser) exits(items []*item) map[string]exit {
	balance, exits := map[string]int{}, map[string]exit{}
	for _, it := range items {
		for state := range it.states() {
			balance[state]--
		}
		balance[it.last().state] += 2
	}
	for _, it := range items {
		end := it.last()
		for state, i := range it.states() {
			if state == end.state || balance[end.state] <= 0 || it.isVariable() {
				continue
			}
			if op := c.tree.requestOf(it.stages[i+1].in); op != nil {
				near := slices.ContainsFunc(end.in.Changes, func(f *history.Fact) bool { return c.tree.near(f.Path) })
				exits[state] = exit{append(exits[state].requests, op), exits[state].near || near}
			}
		}
	}
	return exits
}

// states yields each state that an item has had, with the last stage in which it had it.
func (it *item) states() iter.Seq2[string, int] {
	return func(yield func(string, int) bool) {
		seen := map[string]bool{}
		for i, s := range slices.Backward(it.stages) {
			if !seen[s.state] && !yield(s.state, i) {
				return
			}
			seen[s.state] = true
		}
	}
}

// ShortestID is that of an item which lines of output are searched for. A shorter one is in many by chance.
const ShortestID = 3

// findStuckItem finds the item that has been longest in a state which others have passed. If the evidence names no item, that one
// becomes what the violation is about.
func (c *chooser) findStuckItem() {
	t, items := &c.tree, c.courses()
	exits := c.exits(items)
	stuck := slices.DeleteFunc(items, func(it *item) bool {
		e, passed := exits[it.last().state]
		if len(t.items) > 0 {
			return !passed || !slices.ContainsFunc(it.stages, func(s stage) bool { return slices.Contains(t.itemNodes, s.Path) })
		}
		return !e.near || !it.persistent
	})
	if len(stuck) == 0 {
		return
	}
	oldest := slices.MinFunc(stuck, func(a, b *item) int { return cmp.Compare(a.last().Seq, b.last().Seq) })
	t.stuck, t.nextStep = oldest, c.commonest(exits[oldest.last().state].requests)
	if len(t.items) == 0 {
		t.focusOn(oldest)
	}
}

// focusOn replaces the nodes of the violation by those of an item, and those that are left below them.
func (t *tree) focusOn(it *item) {
	t.nodes = nil
	if len(it.name) >= ShortestID {
		t.items = []string{it.name}
	}
	for i, x := range t.changes {
		_, isBelow := it.nodes[parent(x.Path)]
		deletes := func(later change) bool { return later.Path == x.Path && later.Guest.Event == wire.NodeDeleted }
		if path.Base(string(x.Path)) == it.name || isBelow && !slices.ContainsFunc(t.changes[i:], deletes) {
			t.addItemNode(x.Path)
		}
	}
}

// commonest returns the first request from the call site that has made most of them.
func (c *chooser) commonest(requests []*history.Op) *history.Op {
	counts := map[recorded.StackID]int{}
	for _, op := range requests {
		counts[c.goroutines.SiteOf(op.Call)]++
	}
	return slices.MaxFunc(requests, func(a, b *history.Op) int {
		return counts[c.goroutines.SiteOf(a.Call)] - counts[c.goroutines.SiteOf(b.Call)]
	})
}

// itemLeads returns the last request that saw the stuck item, the one that should have come next, and the last that moved it. A
// process that has lost its session since it saw the item may have been right to leave it.
func (c *chooser) itemLeads() (all []Lead) {
	var moves []change
	for _, x := range c.tree.changes {
		if slices.Contains(c.tree.itemNodes, x.Path) {
			moves = append(moves, x)
		}
	}
	if len(moves) == 0 {
		return nil
	}
	last := moves[len(moves)-1]
	add := func(sign Sign, op *history.Op) {
		if op != nil {
			l := c.leadTo(sign, op)
			l.Change = last.Fact
			if sign == Omitted { // any process could have made it
				l.Process = 0
			}
			all = append(all, l)
		}
	}
	exists := c.tree.stuck != nil || last.Guest.Event != wire.NodeDeleted
	if op := c.lastLook(last); exists && op != nil && held.IsAnswered(op) && !c.hasExpired(c.index.Session(op.Session)) {
		add(Skipped, op)
	}
	add(Omitted, c.tree.nextStep)
	if last.in != moves[0].in && !c.handsOver(last) {
		add(LastMove, c.tree.requestOf(last.in))
	}
	return all
}

// handsOver reports whether a change is the one by which the producer of an item has put it.
func (c *chooser) handsOver(x change) bool {
	return slices.ContainsFunc(c.Facts, func(f *history.Fact) bool { return isPut(f) && f.Client == x.in.Author && x.Seq < f.Seq })
}

// lastLook returns the last request about an item after its last change. One that names it says more than a list of children,
// and one of the process that has changed it more than that of a rival.
func (c *chooser) lastLook(last change) (found *history.Op) {
	best := 0
	for _, p := range sorting.Keys(c.trails) {
		for _, op := range c.sent[p] {
			score := 0
			switch {
			case p == 0 || op.Call < last.Seq:
				continue
			case c.namesItem(op):
				score = 2
			case last.Guest.Event != wire.NodeDeleted && isListing(op) && op.Path == parent(last.Path):
				score = 1
			default:
				continue
			}
			if p == last.in.Author && c.tree.stuck != nil && len(c.tree.stuck.stages) > 1 {
				score += 2
			}
			if score > best || score == best && op.Call > found.Call {
				found, best = op, score
			}
		}
	}
	return found
}

func (c *chooser) namesItem(op *history.Op) bool {
	return slices.ContainsFunc(c.pathsOf(op), func(p string) bool { return slices.Contains(c.tree.itemNodes, wire.Path(p)) })
}

// holdsItem reports whether a path is a node of an item, or the parent of one.
func (t *tree) holdsItem(p string) bool {
	return slices.ContainsFunc(t.itemNodes, func(n wire.Path) bool { return string(n) == p || string(parent(n)) == p })
}
