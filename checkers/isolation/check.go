package isolation

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// Anomaly is one instance of a type: the first that was met, or the shortest cycle that was found.
type Anomaly struct {
	Type
	Txns    []int  // indexes of History.Txns. The sentences call them T1, T2 and so on
	Keys    []int  // that it involves
	Summary string // one sentence
	Edges   []Edge // of a cycle: Edges[i] leads from Txns[i] to the next, and the last to the first
}

// Edge says why one transaction must precede another.
type Edge struct {
	Dependency Dependency
	Key        string // "" for RealTime and Session
	Sentence   string
}

// Report is what a history shows, whatever level was promised.
type Report struct {
	Anomalies  []Anomaly // at most one of each kind, the gravest first
	Unfinished []Type    // whose search ran out of its budget before it found a cycle

	Committed  int // transactions
	Overlapped int // committed transactions that were concurrent with another
	Reads      int // of committed transactions, on keys that some transaction tried to append to
	Observed   int // reads that saw another transaction's append
}

// Violations returns the anomalies that a level forbids.
func (r *Report) Violations(l Level) []Anomaly {
	return slices.DeleteFunc(slices.Clone(r.Anomalies), func(a Anomaly) bool { return !l.Forbids(a.Type) })
}

// Undecided returns the types that a level forbids, and that the history may or may not have.
func (r *Report) Undecided(l Level) []Type {
	return slices.DeleteFunc(slices.Clone(r.Unfinished), func(t Type) bool { return !l.Forbids(t) })
}

// Holds reports whether the history is known to have nothing that the level forbids.
func (r *Report) Holds(l Level) bool { return len(r.Violations(l))+len(r.Undecided(l)) == 0 }

// Strongest returns the strongest level that holds, or "".
func (r *Report) Strongest() (strongest Level) {
	for _, l := range Levels() {
		if r.Holds(l) {
			strongest = l
		}
	}
	return strongest
}

// The budget of one search for cycles, in edges that it follows. The second part pays for several passes over the whole graph.
const baseBudget, budgetPerEdge = 4_000_000, 16

func defaultBudget(edges int) int { return baseBudget + budgetPerEdge*edges }

// Check finds the anomalies of a history. An error is a *RepeatedAppendError.
func Check(h *History) (*Report, error) { return (&checker{History: h}).run(defaultBudget) }

func (c *checker) run(budget func(edges int) int) (*Report, error) {
	c.committed = make([]bool, len(c.Txns))
	keys := c.groupByKey()
	writers := map[int]*write{}
	for i := range keys {
		writers = emptied(writers)
		if err := c.orderAppends(&keys[i], writers); err != nil {
			return nil, err
		}
		c.checkOwnSteps(&keys[i], writers)
	}
	// Only now is it known which transactions of unknown outcome have committed.
	b := newBuilder(c)
	for i := range keys {
		b.addKey(&keys[i])
	}
	if c.sessions != nil {
		b.addSessions()
	} else {
		b.addRealTime()
	}
	g := b.graph()
	c.findCycles(g, keys, budget(len(g.edges)))
	c.countOverlaps()
	slices.SortFunc(c.report.Anomalies, func(a, b Anomaly) int {
		return cmp.Or(cmp.Compare(slices.Index(Levels(), a.ForbiddenFrom()), slices.Index(Levels(), b.ForbiddenFrom())), cmp.Compare(a.Kind, b.Kind))
	})
	return &c.report, nil
}

// emptied clears a small map and replaces a large one, which would cost its full size each time that it is cleared.
func emptied[K comparable, V place | *write](m map[K]V) map[K]V {
	const small = 256
	if len(m) > small {
		return map[K]V{}
	}
	clear(m)
	return m
}

type checker struct {
	*History
	sessions  []string    // see CheckSessions; nil for real time
	keyIndex  map[int]int // by a key's name: its place in the result of groupByKey
	committed []bool      // by transaction: its client says so, or a read has seen one of its appends
	found     [len(kinds)]bool
	report    Report
}

// first reports whether no anomaly of the kind has been added yet.
func (c *checker) first(k Kind) bool { return !c.found[k] }

func (c *checker) add(a Anomaly) {
	c.found[a.Kind] = true
	c.report.Anomalies = append(c.report.Anomalies, a)
}

// addReads adds an anomaly that is no cycle. The steps are those of T1, T2 and so on.
func (c *checker) addReads(k Kind, summary string, steps ...place) {
	a := Anomaly{Type: Type{Kind: k}, Keys: []int{c.at(steps[0]).Key}, Summary: summary}
	for _, p := range steps {
		a.Txns = append(a.Txns, int(p.txn))
	}
	a.Txns = slices.Compact(a.Txns)
	c.add(a)
}

// didRead begins a sentence about a read of the nth transaction of an anomaly. Cited are the values that it is about.
func (c *checker) didRead(n int, read place, cited ...int) string {
	return fmt.Sprintf("T%d read key %s as %s", n, c.name(c.at(read).Key), c.list(c.at(read).List, cited...))
}

func (c *checker) countOverlaps() {
	var all []*listappend.Txn
	for i := range c.Txns {
		if c.Txns[i].Status == listappend.Committed {
			all = append(all, &c.Txns[i])
		}
	}
	slices.SortFunc(all, func(a, b *listappend.Txn) int { return cmp.Compare(a.Start, b.Start) })
	c.report.Committed = len(all)
	var latestEnd uint64
	for i, t := range all {
		if i > 0 && t.Start <= latestEnd || i+1 < len(all) && all[i+1].Start <= t.End {
			c.report.Overlapped++
		}
		latestEnd = max(latestEnd, t.End)
	}
}
