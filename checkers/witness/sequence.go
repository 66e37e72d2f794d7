package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// judgeSequence judges what a watch that stays has told, until its client was cut off: what happens from there on it may
// miss, or hear twice. It walks through events and changes side by side. Where a change is not certain it may have been told
// or not, so the walk can be at several places.
func (v *watchers) judgeSequence(r *registration) {
	events := r.events
	if i := slices.IndexFunc(events, func(e *history.Op) bool { return v.replay.evidence.CutOff(e.Client, r.left.op.Call, e.Call) }); i >= 0 {
		events = events[:i]
	}
	due := v.due(r)
	places := []int{0}
	for i, e := range events {
		next := follow(due, places, e)
		if len(next) > 0 {
			places = next
			continue
		}
		at := places[len(places)-1]
		for at < len(due) && due[at].maybe {
			at++
		}
		switch {
		case at == len(due):
		case slices.ContainsFunc(events[i:], due[at].toldBy):
			v.misheard(WatchOrder, "out of order", r.left, due[at], e, "and that notification came later, out of order")
		case slices.ContainsFunc(due, func(c change) bool { return c.toldBy(e) }):
			v.misheard(NothingMissed, "missed", r.left, due[at], e, "and that notification never came")
		}
		return
	}
}

// follow returns the places behind an event, in order, from those before it.
func follow(due []change, places []int, e *history.Op) (next []int) {
	for _, at := range places {
		for ; at < len(due); at++ {
			if due[at].toldBy(e) && !slices.Contains(next, at+1) {
				next = append(next, at+1)
			}
			if !due[at].maybe {
				break
			}
		}
	}
	slices.Sort(next)
	return next
}

func (v *watchers) misheard(id, shape string, watch *step, c change, e *history.Op, due string) {
	v.replay.Find(id, shape, outcome.Bug, []uint64{watch.seq(), c.by.seq(), e.Call}, "%s watched %s and was notified at %s that %s had the event %s; but earlier, at zxid %s, %s had the event %s, %s",
		checkers.ClientName(e.Client), watch.path, e.CallAt, e.Path, told[e.Name], c.by.zxid, c.path, c.typ, due)
}

func (c change) toldBy(e *history.Op) bool {
	return told[e.Name] == c.typ && (c.path == e.Path || c.maybe && mayBe(e.Path, c.path))
}

// due returns the events that a watch had to tell, in order.
func (v *watchers) due(r *registration) (all []change) {
	for i := range v.replay.changes {
		c := &v.replay.changes[i]
		if c.by.zxid <= r.left.zxid {
			continue
		}
		switch typ := r.tells(c, v.replay.at(c.path).parent.path); typ {
		case 0:
		case wire.NodeChildrenChanged:
			all = append(all, change{c.by, r.left.path, typ, c.maybe})
		default:
			all = append(all, *c)
		}
	}
	return all
}
