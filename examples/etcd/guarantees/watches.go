package guarantees

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const watchRule = "etcd-watch"

// Watches checks order, uniqueness, completeness and atomicity of events, and progress notifications.
// Every revision changes a key, so a watch of all keys must deliver consecutive revisions from the one that it asked for.
func Watches() checkers.Checker {
	rule := checkers.Rule{
		ID: watchRule, Checker: watchRule, Class: outcome.Bug, Severity: checkers.Safety, Threat: memberStopped,
		Quote: "A watch delivers all events from its start revision, once, in order, whole revisions at a time, and before any progress notification that covers them.",
	}
	return checker(rule, func(calls []call, r *checkers.Result) {
		w := watches{Result: r, changes: map[int64]change{}, next: map[watchID]int64{}}
		for _, c := range calls {
			if c.Name != Watch && c.ok() && len(c.out.Events) > 0 {
				w.changes[c.out.Revision] = change{c, c.out.Events}
			}
		}
		for _, c := range calls {
			if c.Name == Watch && c.ok() {
				r.Examined(1)
				w.response(c)
			}
		}
	}, Put, Delete, Txn, Watch)
}

type watchID struct{ client, id int }

// change is the content of a revision, and the write or watch response that showed it.
type change struct {
	source call
	events []Event
}

type watches struct {
	*checkers.Result
	changes map[int64]change
	next    map[watchID]int64 // the revision that each watch must deliver next
}

func (w watches) response(c call) {
	id := watchID{c.Client, c.in.WatchID}
	next := max(w.next[id], c.in.From)
	if len(c.out.Events) == 0 && c.out.Revision >= next {
		w.Find(watchRule, "progress before events", outcome.Bug, []uint64{c.Call},
			"%s reported progress to revision %d before it delivered revision %d", c, c.out.Revision, next)
	}
	for _, events := range byRevision(c.out.Events) {
		revision := events[0].Revision
		if revision != next {
			shape := "revision skipped"
			if revision < next {
				shape = "revision repeated or out of order"
			}
			w.Find(watchRule, shape, outcome.Bug, []uint64{c.Call}, "%s delivered revision %d when %d was due", c, revision, next)
		}
		next = max(next, revision+1)
		if known, seen := w.changes[revision]; !seen {
			w.changes[revision] = change{c, events}
		} else if !sameEvents(known.events, events) {
			w.Find(watchRule, "wrong events", outcome.Bug, []uint64{known.source.Call, c.Call},
				"%s delivered %+v, but %s showed %+v", c, events, known.source, known.events)
		}
	}
	w.next[id] = next
}
