package isolation

import (
	"fmt"
	"slices"
	"sort"
)

// checkOwnSteps compares each read of a key with the other steps of its transaction on that key. A read costs no more than its
// own length, however long its transaction is.
func (c *checker) checkOwnSteps(k *key, writers map[int]*write) {
	values := make([]int, len(k.writes))
	for i, w := range k.writes {
		values[i] = c.at(w.place).Value
	}
	var previous place     // the read before this one
	var previousOthers int // how many of its values precede the transaction's own
	for i, read := range k.reads {
		from, to := k.writesBefore(place{txn: read.txn}), k.writesBefore(read)
		list, before := c.at(read).List, values[from:to]
		others := max(0, len(list)-len(before))
		var future *write
		if to < len(k.writes) && k.writes[to].txn == read.txn {
			future = firstFutureAppend(read, list, writers)
		}
		switch {
		case !slices.Equal(list[others:], before):
			if c.first(Internal) {
				c.addReads(Internal, fmt.Sprintf("%s, which does not end with its own appends %s", c.didRead(1, read), c.list(before)), read)
			}
		case future != nil:
			if value := c.at(future.place).Value; c.first(Internal) {
				c.addReads(Internal, fmt.Sprintf("%s, before it appended %s itself", c.didRead(1, read, value), c.name(value)), read)
			}
		case i > 0 && previous.txn == read.txn && !slices.Equal(c.at(previous).List[:previousOthers], list[:others]):
			if c.first(NonRepeatableRead) {
				c.addReads(NonRepeatableRead, fmt.Sprintf("%s and then as %s, which its own appends do not explain", c.didRead(1, previous), c.list(list)), read)
			}
		}
		previous, previousOthers = read, others
	}
}

// writesBefore counts the appends of earlier transactions, and the earlier ones of a step's own.
func (k *key) writesBefore(p place) int {
	return sort.Search(len(k.writes), func(i int) bool {
		w := &k.writes[i]
		return w.txn > p.txn || w.txn == p.txn && w.step >= p.step
	})
}

// firstFutureAppend returns the first append that a read has seen although it is a later step of its transaction, or nil.
func firstFutureAppend(read place, list []int, writers map[int]*write) (first *write) {
	for _, value := range list {
		w := writers[value]
		if w != nil && w.txn == read.txn && w.step > read.step && (first == nil || w.step < first.step) {
			first = w
		}
	}
	return first
}
