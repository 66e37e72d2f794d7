package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The checkers and rules of queues.
const (
	onceChecker     = "queue-once"
	keptChecker     = "queue-kept"
	orderChecker    = "queue-order"
	priorityChecker = "queue-priority"
	dueChecker      = "queue-due"

	OnceRule       = "TAKE-ONCE"
	LossRule       = "NO-LOSS"
	DoneRule       = "DONE"
	OwnerRule      = "DONE-OWNER"
	InventedRule   = "NO-INVENTION"
	QueueOrderRule = "QUEUE-FIFO"
	PriorityRule   = "PRIO"
	DueRule        = "DUE"
)

var queueRules = []checkers.Rule{
	{ID: OnceRule, Checker: onceChecker, Quote: "No element is delivered twice.", Class: outcome.Bug, Severity: checkers.Safety, Threat: OutcomeUnknown},
	{ID: LossRule, Checker: onceChecker, Quote: "An element whose put succeeded is delivered to a waiting consumer.", Class: outcome.Bug, Severity: checkers.Safety, Threat: PutterGone},
	{ID: DoneRule, Checker: keptChecker, Quote: "An element whose put succeeded is delivered until a consumer acknowledges it, and never after that.", Class: outcome.Bug, Severity: checkers.Safety, Threat: DiedWhileHeld},
	{ID: OwnerRule, Checker: keptChecker, Quote: "Only the consumer that currently holds an element can acknowledge it.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: InventedRule, Checker: orderChecker, Quote: "Every element that is taken was put.", Class: outcome.Bug, Severity: checkers.Safety, Threat: OutcomeUnknown},
	{ID: QueueOrderRule, Checker: orderChecker, Quote: "Of two elements with the same rank, the one put first is taken first.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
	{ID: PriorityRule, Checker: priorityChecker, Quote: "No element is taken while one of lower rank, put before the take began, is still queued.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
	{ID: DueRule, Checker: dueChecker, Quote: "No element is taken before it is due by the consumer's clock.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Misdated},
}

func ofQueues() []checkers.Checker {
	return []checkers.Checker{Once(), Kept(), Order(), Priority(0), Due(), Commit()}
}

// judgeQueues returns a checker that judges one queue after the other.
func judgeQueues(name string, judge func(e *checkers.Evidence, r *checkers.Result, q *queue)) checkers.Checker {
	return checkers.New(name, of(name), func(e *checkers.Evidence, r *checkers.Result) {
		countHazards(e, r)
		for _, q := range queuesOf(e) {
			judge(e, r, q)
		}
	})
}

// Once judges a queue that gives each element away: nothing is lost, and nothing comes twice.
func Once() checkers.Checker {
	return judgeQueues(onceChecker, func(e *checkers.Evidence, r *checkers.Result, q *queue) {
		var missing []*element
		for _, x := range q.elements {
			r.Examined(1)
			countPutterGone(e, r, x)
			switch {
			case len(x.takes) > 1:
				first, second := x.takes[0], x.takes[1]
				r.Find(OnceRule, "taken twice", outcome.Bug, []uint64{first.Call, second.Call}, "element %d of %s was delivered twice: to %s at %s, and to %s at %s",
					first.Value, first.Path, checkers.ClientName(first.Client), first.ReturnAt, checkers.ClientName(second.Client), second.ReturnAt)
			case len(x.takes) == 0 && q.waited(e, x) != nil:
				missing = append(missing, x)
			}
		}
		if n := q.unresolved(); len(missing) > n { // each may have taken one
			findLost(e, r, LossRule, q, missing[n])
		}
	})
}

// findLost reports an element that nobody was given.
func findLost(e *checkers.Evidence, r *checkers.Result, rule string, q *queue, x *element) {
	put, waiter := x.put, q.waited(e, x)
	r.Find(rule, "lost", outcome.Bug, []uint64{put.Call, waiter.Call},
		"%s put element %d into %s at %s; %s waited from %s to %s without faults, but never received it",
		checkers.ClientName(put.Client), put.Value, put.Path, put.ReturnAt, checkers.ClientName(waiter.Client), waiter.CallAt, waiter.ReturnAt)
}

// countPutterGone counts the sessions that ended of who had put what nobody had taken yet.
func countPutterGone(e *checkers.Evidence, r *checkers.Result, x *element) {
	if x.putBefore(checkers.Endless) {
		until := checkers.Endless
		if first := x.first(); first != nil {
			until = first.Return
		}
		r.Threat(PutterGone, len(e.Lost(x.put.Client, x.put.Return, until)))
	}
}

// Kept judges a queue that keeps each element until it is done.
func Kept() checkers.Checker {
	return judgeQueues(keptChecker, func(e *checkers.Evidence, r *checkers.Result, q *queue) {
		for _, x := range q.elements {
			r.Examined(1)
			if len(x.dones) == 0 && q.waited(e, x) != nil {
				findLost(e, r, DoneRule, q, x)
			}
			for _, done := range x.dones {
				if done.Status == history.OK {
					x.judgeDone(r, done)
				}
			}
		}
	})
}

// judgeDone judges one Done that succeeded.
func (x *element) judgeDone(r *checkers.Result, done *history.Op) {
	var own *history.Op
	for _, t := range x.takes {
		if t.Client == done.Client && t.Return < done.Call {
			own = t
		}
	}
	for _, t := range x.takes {
		switch {
		case t.Call > done.Return:
			r.Find(DoneRule, "given after it was done", outcome.Bug, []uint64{done.Call, t.Call},
				"element %d of %s was acknowledged at %s, but was delivered again to %s, whose take began at %s",
				done.Value, done.Path, done.ReturnAt, checkers.ClientName(t.Client), t.CallAt)
		case own != nil && t.Return < done.Call && later(t, own):
			r.Find(OwnerRule, "done by who does not have it any more", outcome.Bug, []uint64{own.Call, t.Call, done.Call},
				"%s took element %d of %s at %s and %s took it over at %s, but the first consumer could still acknowledge it at %s",
				checkers.ClientName(own.Client), done.Value, done.Path, own.ReturnAt, checkers.ClientName(t.Client), t.ReturnAt, done.ReturnAt)
		}
	}
}

// later reports whether one was given an element after the other, for certain. Who was cut off
// is told late, so tokens count for more than when somebody was told.
func later(a, b *history.Op) bool {
	if a.Token > 0 && b.Token > 0 {
		return a.Token > b.Token
	}
	return a.Call > b.Return
}
