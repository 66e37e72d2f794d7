package programs

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// This file guesses which node has an item, from names and data. A guess words a finding, and lets a run wait. It is no evidence.

// awaitedItems returns a stall for each queue that owes an item which seems worth waiting for.
func (m *moment) awaitedItems() (all []stall) {
	for _, q := range m.replayItems() {
		owed, progress := m.owed(q)
		if len(owed) == 0 {
			continue
		}
		truth := truthOf(m.Log)
		nodes, consumed := truth.now().nodes("/"), m.hasConsumer(q, m.nodesOf(owed[0])) && m.LingeringAt(string(q.name), 0) == nil
		worthWaiting := func(it *item) bool {
			gone, killed := m.deletionOf(it) != nil, m.killedConsumer(q, it) != nil
			if slices.ContainsFunc(nodes, it.isIn) {
				return consumed && !(gone && killed)
			}
			return !killed && (consumed || gone && !truth.gaps)
		}
		if slices.ContainsFunc(owed, worthWaiting) {
			all = append(all, stall{since: progress})
		}
	}
	return all
}

// withHint adds where an item seems to be.
func (m *moment) withHint(s stall, it *item) stall {
	truth, gone := truthOf(m.Log), m.deletionOf(it)
	if node := held.Last(truth.now().nodes("/"), it.isIn); node != nil && gone == nil {
		s.shape += outcome.Finer + "its node remains"
		s.text += fmt.Sprintf("; it is still in %s", node.Path)
	}
	if gone == nil || truth.gaps {
		return s
	}
	s.shape += outcome.Finer + "its node is gone"
	s.evidence, s.cause = append(s.evidence, gone.Seq), m.deleteRequest(gone)
	put := held.First(m.nodesOf(it), func(n *history.Fact) bool { return n.Path == gone.Path })
	switch last, deletion := m.Fate(put); {
	case last == put || !it.isIn(last):
		s.text += fmt.Sprintf("; its node %s was deleted at %s", gone.Path, gone.At)
	case deletion == nil:
		s.text += fmt.Sprintf("; its node %s was moved to %s at %s, and is still there", gone.Path, last.Path, last.At)
		s.evidence = append(s.evidence, last.Seq)
	default:
		s.text += fmt.Sprintf("; its node %s was moved to %s, which was deleted at %s", gone.Path, last.Path, deletion.At)
		s.evidence = append(s.evidence, last.Seq, deletion.Seq)
	}
	return s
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
