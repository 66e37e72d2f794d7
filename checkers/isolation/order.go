package isolation

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// key is the steps on one key, each list in the order of transactions and their steps.
type key struct {
	name   int
	reads  []place // of committed transactions
	writes []write
	// longest is the longest list that was read, and order has the append of each of its values.
	longest   []int
	order     []*write
	positions map[int]int // see positionOf
	// broken says that the reads give no order of appends. That violates every level, so the key is left out of the graph.
	broken bool
}

// write is an append.
type write struct {
	place
	previous, next *write // to the same key, by the same transaction
	seenIn         int    // the number of the last list that was found to have it; 0 if none has
}

func (c *checker) groupByKey() (keys []key) {
	index := map[int]int{}
	c.keyIndex = index
	for t, txn := range c.Txns {
		c.committed[t] = txn.Status == listappend.Committed
		for s, step := range txn.Steps {
			i, known := index[step.Key]
			if !known {
				i = len(keys)
				index[step.Key], keys = i, append(keys, key{name: step.Key})
			}
			if p := (place{int32(t), int32(s)}); step.Append {
				keys[i].writes = append(keys[i].writes, write{place: p})
			} else if txn.Status == listappend.Committed {
				keys[i].reads = append(keys[i].reads, p)
			}
		}
	}
	return keys
}

// indexWrites fills writers with the append of each value. A value of an aborted transaction may be used again, as by a retry.
func (c *checker) indexWrites(k *key, writers map[int]*write) error {
	for i := range k.writes {
		w := &k.writes[i]
		if i > 0 && k.writes[i-1].txn == w.txn {
			w.previous, k.writes[i-1].next = &k.writes[i-1], w
		}
		switch value := c.at(w.place).Value; {
		case writers[value] == nil || c.aborted(writers[value]):
			writers[value] = w
		case !c.aborted(w):
			return &RepeatedAppendError{int(writers[value].txn), int(w.txn), c.name(k.name), c.name(value)}
		}
	}
	return nil
}

func (c *checker) aborted(w *write) bool { return c.Txns[w.txn].Status == listappend.Aborted }

// orderAppends derives the order of a key's appends from its longest read, and checks every read against it.
func (c *checker) orderAppends(k *key, writers map[int]*write) error {
	if err := c.indexWrites(k, writers); err != nil || len(k.reads) == 0 {
		return err
	}
	if len(k.writes) > 0 {
		c.report.Reads += len(k.reads)
	}
	longest := slices.MaxFunc(k.reads, func(a, b place) int { return len(c.at(a).List) - len(c.at(b).List) })
	k.longest = c.at(longest).List
	k.order = c.traceValues(k, longest, 1, writers)
	for i, read := range k.reads {
		list, order := c.at(read).List, k.order
		if !slices.Equal(list, k.longest[:len(list)]) {
			c.incompatible(k, read, longest)
			order = c.traceValues(k, read, 2+i, writers)
		}
		if len(list) == 0 {
			continue
		}
		if slices.ContainsFunc(order[:len(list)], func(w *write) bool { return w != nil && w.txn != read.txn }) {
			c.report.Observed++
		}
		last := order[len(list)-1]
		if last == nil || last.txn == read.txn {
			continue
		}
		if last.next != nil && c.first(G1b) {
			c.addReads(G1b, fmt.Sprintf("%s, which has T2's append of %s but not its later append of %s",
				c.didRead(1, read), c.valueOf(last.place), c.valueOf(last.next.place)), read, last.place)
		}
	}
	return nil
}

func (c *checker) valueOf(p place) string { return c.name(c.at(p).Value) }

// traceValues returns the append of each value of a read, or nil where there is none. Each call for a key has another number.
func (c *checker) traceValues(k *key, read place, number int, writers map[int]*write) []*write {
	list := c.at(read).List
	order := make([]*write, len(list))
	for i, value := range list {
		w := writers[value]
		if kind, wrong := c.faultOf(w, number); wrong {
			k.broken = true
			c.wrongValue(kind, read, i, w)
		}
		if order[i] = w; w != nil {
			w.seenIn, c.committed[w.txn] = number, !c.aborted(w)
		}
	}
	return order
}

// faultOf says why an append cannot be the next of the list with the number.
func (c *checker) faultOf(w *write, number int) (kind Kind, wrong bool) {
	switch {
	case w == nil:
		return Unwritten, true
	case w.seenIn == number:
		return Duplicate, true
	case c.aborted(w):
		return G1a, true
	}
	return IncompatibleOrder, w.previous != nil && w.previous.seenIn != number
}

// wrongValue adds the anomaly of the value at an index of a read.
func (c *checker) wrongValue(kind Kind, read place, index int, w *write) {
	if !c.first(kind) {
		return
	}
	wrong := c.at(read).List[index]
	did, value := c.didRead(1, read, wrong), c.name(wrong)
	if kind == Unwritten {
		c.addReads(kind, fmt.Sprintf("%s, but no transaction appended %s to that key", did, value), read)
		return
	}
	writer := "T2"
	if w.txn == read.txn {
		writer = "T1"
	}
	var summary string
	switch kind {
	case Duplicate:
		summary = fmt.Sprintf("%s, which has %s twice, but %s appended it once", did, value, writer)
	case G1a:
		summary = fmt.Sprintf("%s, but %s was appended by %s, which aborted", did, value, writer)
	default:
		summary = fmt.Sprintf("%s, which has %s without %s before it, but %s appended them in that order", did, value, c.valueOf(w.previous.place), writer)
	}
	c.addReads(kind, summary, read, w.place)
}

// incompatible adds the anomaly of a read that is no prefix of the longest.
func (c *checker) incompatible(k *key, read, longest place) {
	k.broken = true
	if !c.first(IncompatibleOrder) {
		return
	}
	list, at, other := c.at(read).List, 0, 2
	for list[at] == k.longest[at] {
		at++
	}
	if read.txn == longest.txn {
		other = 1
	}
	c.addReads(IncompatibleOrder, fmt.Sprintf("%s, and %s: element %d is %s in one and %s in the other",
		c.didRead(1, read, list[at]), c.didRead(other, longest, k.longest[at]), at+1, c.name(list[at]), c.name(k.longest[at])), read, longest)
}
