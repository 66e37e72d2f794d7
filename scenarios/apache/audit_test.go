package apache

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/wire"
)

func TestAnAuditListsOnlyNodesThatHaveChildren(t *testing.T) {
	children := map[wire.Path][]string{"/": {"a", "b"}, "/a": {"c"}}
	for listsLeaves, want := range map[bool]int{false: 5, true: 7} {
		w := &walk{nodes: nodes{}, next: []wire.Request{{Op: wire.OpGetChildren, Path: "/"}}, listsLeaves: listsLeaves}
		for i := 0; i < len(w.next); i++ {
			q := w.next[i]
			w.take(q, wire.Reply{Zxid: 1, Children: children[q.Path], Stat: wire.Stat{NumChildren: int32(len(children[q.Path]))}})
		}
		assert.Equal(t, []wire.Path{"/a", "/a/c", "/b"}, w.nodes.paths())
		assert.Len(t, w.next, want)
	}
}
