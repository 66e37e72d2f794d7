package models

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/jepsen"
)

var (
	queueUnexpected = rule{"QUEUE-unexpected", "A dequeue returns only an element that may have been enqueued."}
	queueDuplicate  = rule{"QUEUE-duplicate", "An element is dequeued at most as often as it was enqueued."}
	queueLost       = rule{"QUEUE-lost", "When a queue is drained, every element whose enqueue succeeded has been dequeued."}
)

// item has the operations on one value.
type item struct {
	value    jepsen.Value
	enqueues []*jepsen.Op // that did not fail, in the order of calls
	dequeues []*jepsen.Op // that succeeded, drains included, in the order of completions
}

// queueHistory is the history of a queue, by value.
type queueHistory struct {
	items   []*item
	byValue map[string]*item
	drain   *jepsen.Op // the last that succeeded
	unseen  int        // how many elements indeterminate dequeues and drains may have taken
}

func (q *queueHistory) item(v jepsen.Value) *item {
	name := v.Canonical()
	if q.byValue[name] == nil {
		q.byValue[name] = &item{value: v}
		q.items = append(q.items, q.byValue[name])
	}
	return q.byValue[name]
}

// readQueue takes a dequeue of nil to mean that the queue was empty.
func readQueue(ops []*jepsen.Op) (*queueHistory, error) {
	q := &queueHistory{byValue: map[string]*item{}}
	for _, op := range filter(ops, notFailed) {
		var taken []jepsen.Value
		switch {
		case op.F == "enqueue":
			value, err := argument(op)
			if err != nil {
				return nil, err
			}
			q.item(value).enqueues = append(q.item(value).enqueues, op)
		case !succeeded(op) && op.F == "drain":
			q.unseen = max(q.unseen, len(ops))
		case !succeeded(op):
			q.unseen++
		case op.F == "drain":
			var ok bool
			if taken, ok = op.Result.Elements(); !ok && !op.Result.IsNil() {
				return nil, expected(op.ReturnLine, op, "a vector", op.Result)
			}
			q.drain = op
		case !op.Result.IsNil():
			taken = []jepsen.Value{op.Result}
		}
		for _, v := range taken {
			q.item(v).dequeues = append(q.item(v).dequeues, op)
		}
	}
	for _, it := range q.items {
		slices.SortStableFunc(it.dequeues, func(a, b *jepsen.Op) int { return cmp.Compare(a.To, b.To) })
	}
	return q, nil
}

// checkQueue is Knossos's unordered queue. Elements count as lost only if the history has a drain.
func checkQueue(c *checker, ops []*jepsen.Op) error {
	q, err := readQueue(ops)
	if err != nil {
		return err
	}
	before := c.violations
	if c.checkSources(q, false); q.drain != nil {
		c.checkLost(q)
	}
	if c.guessed && c.violations == before {
		// The operations do not say whether the queue promises an order, so there is a verdict only if that is moot.
		var fifo checker
		if fifo.checkOrder(q, ops); len(fifo.Findings) > 0 {
			c.undecided("it is valid as an unordered queue (--model queue), but not as a FIFO queue (--model fifo-queue): %s", fifo.Findings[0].Message)
		} else if fifo.Reason != "" {
			c.note("the order of elements is not checked")
		}
	}
	return nil
}

// checkTotalQueue is Jepsen's total-queue: the history ends with an empty queue, and delivery is at least once.
func checkTotalQueue(c *checker, ops []*jepsen.Op) error {
	q, err := readQueue(ops)
	if err == nil {
		c.checkSources(q, true)
		c.checkLost(q)
	}
	return err
}

// checkSources requires that the n-th dequeue of a value completes after its n-th enqueue began.
func (c *checker) checkSources(q *queueHistory, allowDuplicates bool) {
	for _, it := range q.items {
		for n, op := range it.dequeues {
			switch {
			case n < len(it.enqueues) && it.enqueues[n].From <= op.To:
			case n == 0:
				c.find(queueUnexpected, op.F, []*jepsen.Op{op}, "%s returns %s, which no :enqueue can have added", op, it.value.Short())
			case allowDuplicates:
				c.note("%s delivers %s again, which this model allows and --model queue does not", op, it.value.Short())
			default:
				c.find(queueDuplicate, op.F, []*jepsen.Op{it.dequeues[n-1], op}, "%s returns %s again, after %s", op, it.value.Short(), it.dequeues[n-1])
			}
		}
	}
}

func (c *checker) checkLost(q *queueHistory) {
	var lost []*jepsen.Op
	for _, it := range q.items {
		due := filter(it.enqueues, func(op *jepsen.Op) bool { return succeeded(op) && (q.drain == nil || op.To < q.drain.From) })
		lost = append(lost, due[min(len(due), len(it.dequeues)):]...)
	}
	if len(lost) > q.unseen {
		c.find(queueLost, "enqueue", lost[:1], "%s was never dequeued (%d in all)", lost[0], len(lost))
	} else if len(lost) > 0 {
		c.undecided("%s was never dequeued (%d in all), but an indeterminate dequeue may have taken it", lost[0], len(lost))
	}
}
