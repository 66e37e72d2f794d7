package isolation

import (
	"fmt"
	"slices"
)

// checkOwnSteps compares each read of a key with the other steps of its transaction on that key.
func (c *checker) checkOwnSteps(k *key) {
	writes := k.writes
	var previous place     // the read before this one
	var previousOthers int // how many of its values precede the transaction's own
	for i, read := range k.reads {
		for len(writes) > 0 && writes[0].txn < read.txn {
			writes = writes[1:]
		}
		before, after := c.appendsAround(read, writes)
		list := c.at(read).List
		others := max(0, len(list)-len(before))
		future := slices.IndexFunc(after, func(v int) bool { return slices.Contains(list, v) })
		switch {
		case !slices.Equal(list[others:], before):
			if c.first(Internal) {
				c.addReads(Internal, fmt.Sprintf("%s, which does not end with its own appends %s", c.didRead(1, read), c.list(before)), read)
			}
		case future >= 0:
			if c.first(Internal) {
				c.addReads(Internal, fmt.Sprintf("%s, before it appended %s itself", c.didRead(1, read, after[future]), c.name(after[future])), read)
			}
		case i > 0 && previous.txn == read.txn && !slices.Equal(c.at(previous).List[:previousOthers], list[:others]):
			if c.first(NonRepeatableRead) {
				c.addReads(NonRepeatableRead, fmt.Sprintf("%s and then as %s, which its own appends do not explain", c.didRead(1, previous), c.list(list)), read)
			}
		}
		previous, previousOthers = read, others
	}
}

// appendsAround returns the values that a read's transaction appends before and after it. Its appends, if any, begin writes.
func (c *checker) appendsAround(read place, writes []write) (before, after []int) {
	for _, w := range writes {
		switch {
		case w.txn != read.txn:
			return before, after
		case w.step < read.step:
			before = append(before, c.at(w.place).Value)
		default:
			after = append(after, c.at(w.place).Value)
		}
	}
	return before, after
}
