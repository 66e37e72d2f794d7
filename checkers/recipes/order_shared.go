package recipes

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Sharing judges locks that many may hold to read, or one to write.
func Sharing() checkers.Checker {
	return checkers.New(sharingChecker, of(sharingChecker), func(e *checkers.Evidence, r *checkers.Result) {
		beliefs(e, r, func(earlier []*checkers.Hold, h *checkers.Hold) {
			for _, o := range earlier {
				if first, second := o.Acquire, h.Acquire; !together(first, second) {
					r.Find(RWRule, "a writer beside another", outcome.Bug, []uint64{first.Call, second.Call},
						"%s had held %s since %s%s, was not paused, and had not released it when %s acquired it at %s%s",
						checkers.ClientName(first.Client), first.Name, first.ReturnAt, mode(first), checkers.ClientName(second.Client), second.ReturnAt, mode(second))
				}
			}
		})
		readTwice(e, r)
		overtakers(e, r)
	})
}

// shared is what the evidence says of something that others may have as well.
const shared = "shared"

// together reports whether two may have the same thing at one time.
func together(a, b *history.Op) bool { return a.Text == shared && b.Text == shared }

func mode(op *history.Op) string {
	if op.Text == shared {
		return " for reading"
	}
	return " for writing"
}

// readTwice judges what clients see under a lock, from one access to the next. Counters that
// check tokens refuse whoever is too late, so that nothing excuses a change.
func readTwice(e *checkers.Evidence, r *checkers.Result) {
	type access struct {
		client   int
		resource string
	}
	last := map[access]*history.Op{} // since it got the lock
	for i := range e.Ops {
		op := &e.Ops[i]
		at := access{op.Client, op.Name}
		switch {
		case op.Kind == history.Release, op.Kind == history.Acquire && op.Text != shared:
			delete(last, at)
		case op.Kind != history.EffectRead && op.Kind != history.EffectWrite || op.Status != history.OK:
		default:
			before := last[at]
			last[at] = op
			if before == nil || op.Kind == history.EffectWrite || e.Died.Between(op.Client, before.Call, op.Call) {
				continue
			}
			r.Threat(ReadAgain, 1)
			if before.Version != op.Version {
				r.Find(RWEffectRule, "changed under a reader", outcome.Bug, []uint64{before.Call, op.Call},
					"%s held its lock since it saw %s = %d (version %d) at %s, but then read %d (version %d) at %s",
					checkers.ClientName(op.Client), op.Name, before.Value, before.Version, before.ReturnAt, op.Value, op.Version, op.ReturnAt)
			}
		}
	}
}

// arrival is how long it may take until who asks is in the queue, if nothing hinders it.
const arrival = time.Second

// overtakers judges who gets a lock before somebody who has asked for it earlier.
func overtakers(e *checkers.Evidence, r *checkers.Result) {
	granted := newcomers(e.Ops)
	trouble := intervals(e, func(*history.Fact) bool { return true })
	for i, first := range granted { // in the order in which they asked
		for _, second := range granted[i+1:] {
			if second.Call > first.Return {
				break
			}
			if first.Name != second.Name || together(first, second) || second.CallAt.Sub(first.CallAt) < arrival {
				continue
			}
			r.Threat(Queued, 1)
			if second.Return > first.Return || hindered(trouble, first.CallAt, second.CallAt) || len(e.Lost(first.Client, first.Call, second.Return)) > 0 {
				continue
			}
			r.Find(RWOrderRule, "overtaken", outcome.Bug, []uint64{first.Call, second.Call},
				"%s requested %s%s at %s and waited until %s, but %s requested it later, at %s, and acquired it%s at %s",
				checkers.ClientName(first.Client), first.Name, mode(first), first.CallAt, first.ReturnAt,
				checkers.ClientName(second.Client), second.CallAt, mode(second), second.ReturnAt)
		}
	}
}

// aftermath is how long a fault may be felt when it is over: an election, a new session.
const aftermath = 8 * time.Second

// hindered reports whether a fault may have kept somebody from doing something in time.
func hindered(trouble []interval, from, to clock.Instant) bool {
	return slices.ContainsFunc(trouble, func(f interval) bool {
		return f.from <= to && (f.to == clock.Never || from < f.to.Add(aftermath))
	})
}

// newcomers are the grants of those who had nothing before: who downgrades a lock goes on with
// the token that it has.
func newcomers(ops []history.Op) (all []*history.Op) {
	seen := map[int64]bool{}
	for i := range ops {
		op := &ops[i]
		if op.Kind == history.Acquire && op.Status == history.OK && !seen[op.Token] {
			seen[op.Token] = true
			all = append(all, op)
		}
	}
	return all
}
