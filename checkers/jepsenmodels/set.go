package models

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/jepsen"
)

var (
	setLost       = rule{"SET-lost", "The last read of a set has every element that was added or read before it."}
	setUnexpected = rule{"SET-unexpected", "A read of a set has only elements that may have been added."}
)

// element is what a history says about one element of a set.
type element struct {
	add     *jepsen.Op // the first that did not fail
	proof   *jepsen.Op // the add or read that first completed with it
	lastHad *jepsen.Op // the last read so far that had it
}

func (e *element) provenBy(op *jepsen.Op) {
	if e.proof == nil || op.To < e.proof.To {
		e.proof = op
	}
}

// checkSet combines Jepsen's checkers set and set-full: lost and unexpected elements are violations, and stale reads
// are noted.
func checkSet(c *checker, ops []*jepsen.Op) error {
	var added []*element
	elements := map[string]*element{}
	for _, op := range filter(filter(ops, is("add")), notFailed) {
		value, err := argument(op)
		if err != nil {
			return err
		}
		name := value.Canonical()
		if elements[name] == nil {
			elements[name] = &element{add: op}
			added = append(added, elements[name])
		}
		if succeeded(op) {
			elements[name].provenBy(op)
		}
	}
	reads := filter(filter(ops, is("read")), succeeded)
	if len(reads) == 0 {
		c.undecided("the set of line %d was never read", ops[0].Line)
		return nil
	}
	present := make([]int, len(reads))
	for i, read := range reads {
		var err error
		if present[i], err = c.readSet(read, elements); err != nil {
			return err
		}
	}
	if !c.findLost(added, reads[len(reads)-1]) {
		c.noteStale(added, reads, present)
	}
	return nil
}

// readSet returns how many of a read's elements were proven before it. Reads must come in the order of their calls.
func (c *checker) readSet(read *jepsen.Op, elements map[string]*element) (present int, err error) {
	values, ok := read.Result.Elements()
	if !ok && !read.Result.IsNil() {
		return 0, expected(read.ReturnLine, read, "a set or a vector", read.Result)
	}
	for _, v := range values {
		switch e := elements[v.Canonical()]; {
		case e == nil || e.add.From > read.To:
			c.find(setUnexpected, "read", []*jepsen.Op{read}, "%s has %s, which no :add can have added", read, v.Short())
		case e.lastHad == read:
			c.note("%s has %s twice, which the model allows", read, v.Short())
		default:
			if e.lastHad = read; e.proof != nil && e.proof.To < read.From {
				present++
			}
			e.provenBy(read)
		}
	}
	return present, nil
}

func (c *checker) findLost(added []*element, last *jepsen.Op) bool {
	lost := slices.DeleteFunc(slices.Clone(added), func(e *element) bool {
		return e.lastHad == last || e.proof == nil || e.proof.To >= last.From
	})
	if len(lost) > 0 {
		c.find(setLost, "read", []*jepsen.Op{lost[0].proof, last}, "the last read, %s, lacks %d of %d elements; the first is from %s", last, len(lost), len(added), lost[0].add)
	}
	return len(lost) > 0
}

func (c *checker) noteStale(added []*element, reads []*jepsen.Op, present []int) {
	proven := slices.DeleteFunc(added, func(e *element) bool { return e.proof == nil })
	slices.SortFunc(proven, func(a, b *element) int { return cmp.Compare(a.proof.To, b.proof.To) })
	due := 0
	for i, read := range reads {
		for due < len(proven) && proven[due].proof.To < read.From {
			due++
		}
		if present[i] < due {
			c.note("%s is stale: the set is not linearizable, which the model does not require", read)
			return
		}
	}
}
