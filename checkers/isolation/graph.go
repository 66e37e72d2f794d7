package isolation

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// Dependency is the kind of an edge from one transaction to another.
type Dependency uint8

// The dependencies. Of two edges between the same transactions, the one that comes first here makes the graver cycle.
const (
	WW       Dependency = iota // the second appended after the first
	WR                         // the second read what the first appended
	RW                         // the first read a list that lacks the second's append: an anti-dependency
	RealTime                   // the first completed before the second began
	Session                    // the second is a later one of the same session
	onward                     // leaves a junction, and continues the edge that led there
)

func (d Dependency) String() string {
	return [...]string{"ww", "wr", "rw", "rt", "process", "onward"}[d]
}

// edge joins two nodes. Its steps are those that cause it.
type edge struct {
	from, to   place
	dependency Dependency
}

// graph has a node for each transaction, and after them the junctions. A junction stands for an edge from each of its
// predecessors to each of its successors, which keeps the graph linear in the size of the history.
type graph struct {
	txns  int32
	edges []edge  // sorted by their source
	first []int32 // by node, and one more: the index of its first edge
}

func (g *graph) nodes() int32 { return int32(len(g.first) - 1) }

// builder collects the edges between committed transactions.
type builder struct {
	*checker
	nodes int32
	edges []edge
	// The first append of each transaction to the current key, and the first that no read has seen.
	appends, unseen map[int32]place
	updaters        map[int]place // by the length of a list: a read of it that an append follows
}

func newBuilder(c *checker) *builder {
	return &builder{checker: c, nodes: int32(len(c.Txns)), appends: map[int32]place{}, unseen: map[int32]place{}, updaters: map[int]place{}}
}

func (b *builder) link(from, to place, d Dependency) {
	if from.txn != to.txn {
		b.edges = append(b.edges, edge{from, to, d})
	}
}

func (b *builder) newJunction() place {
	b.nodes++
	return place{txn: b.nodes - 1}
}

func (b *builder) addKey(k *key) {
	if k.broken {
		return
	}
	for i := 1; i < len(k.order); i++ {
		b.link(k.order[i-1].place, k.order[i].place, WW)
	}
	unseen := b.indexAppends(k)
	var latest []place // the reads that have seen all of the order
	for _, read := range k.reads {
		n := len(b.at(read).List)
		if n > 0 && k.order[n-1].txn == read.txn {
			continue // the transaction's append has the edges already
		}
		b.checkLostUpdate(read)
		if n > 0 {
			b.link(k.order[n-1].place, read, WR)
		}
		switch {
		case n > 0 && k.order[n-1].next != nil: // this is G1b, and an rw edge would only repeat that as a cycle
		case n == len(k.order):
			latest = append(latest, read)
		default:
			b.link(read, k.order[n].place, RW)
		}
	}
	if len(unseen) > 0 {
		b.addUnseen(k, unseen, latest)
	}
}

// indexAppends prepares the builder for a key. It returns each committed transaction's first append that no read has seen.
func (b *builder) indexAppends(k *key) (unseen []place) {
	b.appends, b.unseen, b.updaters = emptied(b.appends), emptied(b.unseen), emptied(b.updaters)
	for _, w := range k.writes {
		if w.previous == nil {
			b.appends[w.txn] = w.place
		}
		if b.committed[w.txn] && w.seenIn == 0 && (w.previous == nil || w.previous.seenIn != 0) {
			b.unseen[w.txn], unseen = w.place, append(unseen, w.place)
		}
	}
	return unseen
}

// addUnseen places the appends that no read has seen after all that one has. Each such edge may stand for a path that goes on
// through other unseen appends. These are ww edges, so the true cycle is of the same kind or a graver one.
func (b *builder) addUnseen(k *key, unseen, latest []place) {
	junction := b.newJunction()
	for _, w := range unseen {
		b.link(junction, w, onward)
		if len(k.order) > 0 {
			b.link(k.order[len(k.order)-1].place, w, WW)
		}
	}
	var updater *place // the first of the readers that has an unseen append too
	for _, read := range latest {
		own, appends := b.unseen[read.txn]
		switch {
		case !appends:
			b.link(read, junction, RW)
		case updater == nil: // the junction would lead it back to itself
			updater = &own
			for _, w := range unseen {
				b.link(read, w, RW)
			}
		default: // this is a lost update, so no verdict depends on its other edges
			b.link(read, *updater, RW)
		}
	}
}

// checkLostUpdate needs no order of the two appends: whichever is second, its transaction has missed the first.
func (b *builder) checkLostUpdate(read place) {
	own, appends := b.appends[read.txn]
	if !appends || own.step < read.step || !b.first(LostUpdate) {
		return
	}
	step := b.at(read)
	if other, found := b.updaters[len(step.List)]; !found {
		b.updaters[len(step.List)] = read
	} else if other.txn != read.txn {
		b.addReads(LostUpdate, fmt.Sprintf("T1 and T2 both read key %s as %s, and then T1 appended %s to it and T2 appended %s",
			b.name(step.Key), b.list(step.List), b.valueOf(b.appends[other.txn]), b.valueOf(own)), other, read)
	}
}

// addRealTime adds a chain of junctions, one for each completion. A transaction of unknown outcome never completes.
func (b *builder) addRealTime() {
	var ended []int32
	for t := range b.Txns {
		if b.Txns[t].Status == listappend.Committed {
			ended = append(ended, int32(t))
		}
	}
	slices.SortStableFunc(ended, func(s, t int32) int { return cmp.Compare(b.Txns[s].End, b.Txns[t].End) })
	b.edges = slices.Grow(b.edges, 2*len(ended)+len(b.Txns))
	chain := b.nodes
	for i, t := range ended {
		junction := b.newJunction()
		b.link(place{txn: t}, junction, RealTime)
		if i > 0 {
			b.link(place{txn: junction.txn - 1}, junction, onward)
		}
	}
	for t := range b.Txns {
		before := sort.Search(len(ended), func(i int) bool { return b.Txns[ended[i]].End >= b.Txns[t].Start })
		if b.committed[t] && before > 0 {
			b.link(place{txn: chain + int32(before) - 1}, place{txn: int32(t)}, onward)
		}
	}
}

// graph sorts the edges by counting, and keeps the gravest of those that join the same nodes.
func (b *builder) graph() *graph {
	end := make([]int32, b.nodes+1)
	for _, e := range b.edges {
		end[e.from.txn+1]++
	}
	for n := range b.nodes {
		end[n+1] += end[n]
	}
	sorted := make([]edge, len(b.edges))
	for _, e := range b.edges {
		sorted[end[e.from.txn]] = e
		end[e.from.txn]++
	}
	g := &graph{txns: int32(len(b.Txns)), edges: b.edges[:0], first: make([]int32, b.nodes+1)}
	begin := int32(0)
	for n := range b.nodes {
		own := sorted[begin:end[n]]
		slices.SortStableFunc(own, func(e, f edge) int {
			return cmp.Or(cmp.Compare(e.to.txn, f.to.txn), cmp.Compare(e.dependency, f.dependency))
		})
		g.edges = append(g.edges, slices.CompactFunc(own, func(e, f edge) bool { return e.to.txn == f.to.txn })...)
		g.first[n+1], begin = int32(len(g.edges)), end[n]
	}
	return g
}
