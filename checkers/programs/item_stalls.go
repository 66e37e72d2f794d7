package programs

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// unprocessedItems returns a stall for each queue that owes an acknowledged item. The stall begins when the last of the awaited
// items was processed, so a consumer that is working off a backlog has none that lasts.
func (m *moment) unprocessedItems(queues []*workQueue) (all []stall) {
	for _, q := range queues {
		var owed []*item
		var progress clock.Instant
		for _, it := range q.items {
			switch {
			case len(it.puts) == 0 || it.puts[0].At > m.horizon():
			case len(it.processed) > 0:
				progress = max(progress, it.processed[0].At)
			case it.acknowledged != nil:
				owed, progress = append(owed, it), max(progress, it.acknowledged.At)
			}
		}
		if s, stalled := m.firstStalled(q, owed); stalled {
			s.since = progress
			all = append(all, s)
		}
	}
	return all
}

// firstStalled describes the first item for which the programs are to blame: its node is gone, or a consumer runs.
func (m *moment) firstStalled(q *workQueue, owed []*item) (stall, bool) {
	if len(owed) == 0 {
		return stall{}, false
	}
	truth := newTruth()
	for i := range m.Facts {
		truth.see(&m.Facts[i])
	}
	nodes := truth.now().nodes("/")
	consumed := m.hasConsumer(q, m.nodesOf(owed[0])) && !m.hasLingeringNode()
	for _, it := range owed {
		put := it.acknowledged
		s := stall{rule: itemProcessed, shape: "never processed", evidence: []uint64{put.Seq}}
		s.text = fmt.Sprintf("no program has processed %q, which %s put into %s at %s", it.id, who(m, put.Client), q.name, put.At)
		node, gone := held.Last(nodes, it.isIn), m.deletionOf(it)
		if node != nil && !consumed {
			continue
		}
		if node != nil && gone == nil { // if a node of the put is gone, what remains may be only a receipt
			s.shape += outcome.Finer + "its node remains"
			s.text += fmt.Sprintf("; it is still in %s", node.Path)
			return s, true
		}
		if q.atMostOnce && m.anyKilledAfter(q, it.puts[0].Seq) {
			continue
		}
		if gone != nil && !truth.gaps {
			s.shape += outcome.Finer + "its node is gone"
			s.text += fmt.Sprintf("; its node %s was deleted at %s", gone.Path, gone.At)
			s.evidence, s.cause = append(s.evidence, gone.Seq), m.deleteRequest(gone)
			return s, true
		}
		if consumed {
			return s, true
		}
	}
	return stall{}, false
}

// isIn reports whether the data or the name of a node has the item's id.
func (it *item) isIn(node *history.Fact) bool {
	return containsWord(node.Guest.Data, it.id) || containsWord(path.Base(string(node.Path)), it.id)
}

// containsWord reports whether a word is in a text without a letter or digit next to it, so that job-1 is not in job-10.
func containsWord(text, word string) bool {
	alphanumeric := func(i int) bool {
		return i >= 0 && i < len(text) && (unicode.IsLetter(rune(text[i])) || unicode.IsDigit(rune(text[i])))
	}
	for i := range len(text) {
		if strings.HasPrefix(text[i:], word) && !alphanumeric(i-1) && !alphanumeric(i+len(word)) {
			return true
		}
	}
	return false
}

// nodesOf returns the first report of each node that got the item while it was being put.
func (x *run) nodesOf(it *item) (nodes []*history.Fact) {
	for i := range x.Facts {
		f := &x.Facts[i]
		if f.Kind != history.NodeChanged || f.Guest == nil || f.Guest.Missing || f.Seq < it.puts[0].Seq || precedes(it.acknowledged, f) {
			continue
		}
		if it.isIn(f) && !slices.ContainsFunc(nodes, func(n *history.Fact) bool { return n.Path == f.Path }) {
			nodes = append(nodes, f)
		}
	}
	return nodes
}

// deletionOf returns the first report that the item's node was deleted, or nil.
func (x *run) deletionOf(it *item) *history.Fact {
	for _, node := range x.nodesOf(it) {
		for i := range x.Facts {
			if f := &x.Facts[i]; f.Kind == history.NodeChanged && f.Path == node.Path && f.Seq > node.Seq && f.Guest != nil && f.Guest.Missing {
				return f
			}
		}
	}
	return nil
}

// deleteRequest returns the position of the last request that may have caused a deletion, or 0.
func (x *run) deleteRequest(gone *history.Fact) (position uint64) {
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Name == wire.OpDelete.String() && op.Path == gone.Path && op.Call < gone.Seq && op.Status != history.Fail {
			position = op.Call
		}
	}
	return position
}

// hasConsumer reports whether a process has processed an item of the queue, or has watched the parent of one of these nodes, and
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

// anyKilledAfter reports whether a process that may be a consumer was killed after a position: any client, or a server that has
// declared something about the queue.
func (x *run) anyKilledAfter(q *workQueue, position uint64) bool {
	return slices.ContainsFunc(x.Facts, func(f history.Fact) bool {
		return f.Kind == history.ClientStopped && f.Seq > position || f.Client < 0 && f.Path == q.name && x.KilledAfter(f.Client, position)
	})
}
