package programs

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// workQueue is what the programs have declared about one queue.
type workQueue struct {
	name       wire.Path
	atMostOnce bool
	items      []*item
	byID       map[string]*item
}

// item is one element of a workQueue.
type item struct {
	id string
	// puts has the first declaration of each put. A retry is no new put, but a producer that was restarted may use an id again.
	puts         []*history.Fact
	acknowledged *history.Fact // the latest, or nil
	processed    []*history.Fact
}

func (x *run) replayItems() (all []*workQueue) {
	named := map[wire.Path]*workQueue{}
	for i := range x.Facts {
		switch f := &x.Facts[i]; f.Kind {
		case factkind.DeclaredEnqueuing, factkind.DeclaredEnqueued, factkind.DeclaredProcessed, factkind.DeclaredAtMostOnce:
			q := named[f.Path]
			if q == nil {
				q = &workQueue{name: f.Path, byID: map[string]*item{}}
				named[f.Path], all = q, append(all, q)
			}
			if f.Kind == factkind.DeclaredAtMostOnce {
				q.atMostOnce = true
			} else if f.Guest != nil {
				q.item(f.Guest.Data).step(f, x.Died)
			}
		}
	}
	return all
}

func (q *workQueue) item(id string) *item {
	if q.byID[id] == nil {
		q.byID[id] = &item{id: id}
		q.items = append(q.items, q.byID[id])
	}
	return q.byID[id]
}

func (it *item) step(f *history.Fact, deaths history.Deaths) {
	if f.Kind == factkind.DeclaredProcessed {
		it.processed = append(it.processed, f)
		return
	}
	put := held.Last(it.puts, func(p *history.Fact) bool { return p.Client == f.Client })
	if put == nil || deaths.Between(f.Client, put.Seq, f.Seq) || it.acknowledged != nil && put.Seq <= it.acknowledged.Seq {
		it.puts = append(it.puts, f)
	}
	if f.Kind == factkind.DeclaredEnqueued {
		it.acknowledged = f
	}
}

func checkItems(x *run, r *checkers.Result) {
	all := x.replayItems()
	if len(all) == 0 {
		return
	}
	faults := x.FaultSpans()
	for _, q := range all {
		for _, it := range q.items {
			r.Examined(len(it.processed))
			x.checkProcessed(q, it, r)
			for _, s := range faults {
				if len(it.puts) > 0 && precedes(it.puts[0], s.On) && (len(it.processed) == 0 || precedes(s.On, it.processed[0])) {
					r.Threat(faultWhileQueued, 1)
					break
				}
			}
		}
	}
	// These are the queues of the whole run, so an item that a consumer finishes when it is told to stop is not lost.
	if i := x.flowsAwaited(); i >= 0 {
		x.checkStalls(i, r, func(m *moment) []stall { return m.unprocessedItems(all, x.Facts[i].Guest.Patience) })
	}
}

func (x *run) checkProcessed(q *workQueue, it *item, r *checkers.Result) {
	switch {
	case len(it.puts) == 0:
		f := it.processed[0]
		r.Find(itemEnqueued, "no program put it", outcome.Bug, []uint64{f.Seq},
			"%s processed %q from %s at %s, but no program declared that it was enqueuing that item", who(r, f.Client), it.id, q.name, f.At)
	case q.atMostOnce && len(it.processed) > len(it.puts):
		first, again := it.processed[0], it.processed[len(it.puts)]
		evidence := []uint64{it.puts[0].Seq, first.Seq, again.Seq}
		for _, f := range x.nodesOf(it) {
			evidence = append(evidence, f.Seq)
		}
		r.Find(itemOnce, "processed twice", outcome.Bug, evidence, "%s processed %q from %s at %s, and %s processed it again at %s",
			who(r, first.Client), it.id, q.name, first.At, who(r, again.Client), again.At)
	}
}
