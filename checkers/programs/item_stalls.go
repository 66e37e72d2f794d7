package programs

import (
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// owed returns the acknowledged items that are not processed, and when the queue last made progress. So a consumer that is
// working off a backlog has no stall that lasts.
func (m *moment) owed(q *workQueue) (owed []*item, progress clock.Instant) {
	for _, it := range q.items {
		switch {
		case len(it.puts) == 0 || it.puts[0].At > m.horizon():
		case len(it.processed) > 0:
			progress = max(progress, it.processed[0].At)
		case it.acknowledged != nil && it.acknowledged.At <= m.now: // a reply may come after the programs were told to stop
			owed, progress = append(owed, it), max(progress, it.acknowledged.At)
		}
	}
	return owed, progress
}

// unprocessedItems returns the owed items of each queue, up to the first for which a program may be to blame. Later ones may
// only be waiting behind it.
func (m *moment) unprocessedItems(queues []*workQueue, patience time.Duration) (all []stall) {
	for _, q := range queues {
		owed, progress := m.owed(q)
		for _, it := range owed {
			put := it.acknowledged
			s := stall{rule: itemProcessed, shape: "never processed", since: progress, evidence: []uint64{put.Seq}}
			s.text = fmt.Sprintf("no program has processed %q, which %s put into %s at %s", it.id, who(m, put.Client), q.name, put.At)
			s.Case = m.caseOf(q, it, m.lasted(s, patience))
			if s.Killed == nil && !s.NoConsumer {
				all = append(all, m.withHint(s, it))
				break
			}
			all = append(all, s)
		}
	}
	return all
}

// caseOf gathers what may excuse an owed item. The nodes that its producer wrote during the put can refute that, if the run has
// waited: a deleted item needs no consumer to be lost, and no killed consumer took one that is still there.
func (m *moment) caseOf(q *workQueue, it *item, waited bool) excuses.Case {
	c := excuses.Case{Kind: excuses.OwedItem, Name: string(q.name)}
	nodes := m.WrittenBy(it.acknowledged.Client, it.puts[0].Seq, it.acknowledged.Seq)
	untouched, consumed := waited && len(nodes) > 0, m.hasConsumer(q, nil)
	for i, n := range nodes {
		last, deletion := m.Fate(n)
		untouched = untouched && last == n && deletion == nil
		consumed = consumed || m.hasConsumer(q, nodes[i:])
		c.Path, c.Unblocked = n.Path.Parent(), c.Unblocked || waited && deletion != nil
	}
	c.NoConsumer = !consumed && !c.Unblocked
	if !untouched {
		c.Killed = m.killedConsumer(q, it)
	}
	return c
}

// hasConsumer reports whether a process has processed an item of the queue, or has watched the parent of the first node, and
// has neither withdrawn nor been killed since.
func (x *run) hasConsumer(q *workQueue, nodes []*history.Fact) bool {
	withdrawn := map[int]uint64{}
	for i := range x.Facts {
		if f := &x.Facts[i]; withdraws(f, q.name) {
			withdrawn[f.Client] = f.Seq
		}
	}
	stays := func(client int, since uint64) bool { return withdrawn[client] < since && !x.KilledAfter(client, since) }
	processes := func(f history.Fact) bool {
		return f.Kind == factkind.DeclaredProcessed && f.Path == q.name && stays(f.Client, f.Seq)
	}
	if slices.ContainsFunc(x.Facts, processes) {
		return true
	}
	return len(nodes) > 0 && slices.ContainsFunc(x.Ops, func(op history.Op) bool {
		return op.Watches && string(op.Path) == path.Dir(string(nodes[0].Path)) && withdrawn[op.Client] == 0 && stays(op.Client, op.Call)
	})
}

// killedConsumer returns the kill of a process that may have taken an at-most-once item, or nil. That is a client which is not
// shown to be occupied elsewhere, or a server that has declared something about the queue.
func (x *run) killedConsumer(q *workQueue, it *item) *history.Fact {
	for i := range x.Facts {
		f := &x.Facts[i]
		if !q.atMostOnce || f.Seq <= it.puts[0].Seq {
			continue
		}
		declares := func(o history.Fact) bool { return o.Client < 0 && o.Client == f.Client && o.Path == q.name }
		killed := f.Kind == history.ClientStopped || f.Kind == history.Stopped && slices.ContainsFunc(x.Facts, declares)
		if killed && (x.BroadWaits || x.mayHaveTaken(f.Client, q, it)) {
			return f
		}
	}
	return nil
}

func (x *run) mayHaveTaken(client int, q *workQueue, it *item) bool {
	nodes := x.WrittenBy(it.acknowledged.Client, it.puts[0].Seq, it.acknowledged.Seq)
	return !x.IsElsewhere(client, string(q.name), func(p wire.Path) bool {
		return len(nodes) == 0 || slices.ContainsFunc(nodes, func(n *history.Fact) bool { return held.Within(p, n.Path.Parent()) })
	})
}
