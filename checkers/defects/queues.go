package defects

import (
	"path"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// isClaim reports whether a node is a consumer's lock on an item. Both libraries give it the item's name.
func isClaim(n *held.Node, item wire.Path) bool {
	return path.Base(string(n.Path)) == path.Base(string(item))
}

func (s *symptom) claimOn(item wire.Path) *held.Node {
	return held.First(s.Nodes(), func(n *held.Node) bool { return isClaim(n, item) && existsAt(n, s.by) })
}

// lostItem recognizes an item that was deleted although no consumer learned that its delete had succeeded. A queue with locks
// deletes an item only after it has delivered it.
func lostItem(names *regexp.Regexp) func(*symptom) *history.Op {
	return func(s *symptom) (lost *history.Op) {
		if !matches(names, s.item) || s.exists(s.item) || slices.ContainsFunc(s.Nodes(), func(n *held.Node) bool { return isClaim(n, s.item) }) {
			return nil
		}
		for i := range s.Ops {
			switch op := &s.Ops[i]; {
			case !held.IsDelete(op) || op.Path != s.item || op.Call < s.put || op.Call > s.by:
			case op.Status == history.OK && s.isMeantForEarlierItem(op):
				return op
			case op.Status == history.OK:
				return nil
			case op.Status == history.Unknown:
				lost = op
			}
		}
		return lost
	}
}

// isMeantForEarlierItem reports whether a delete repeats one that lost its reply, and the consumer has read only an earlier item
// with the same path. The numbers start again when an empty container is removed.
func (s *symptom) isMeantForEarlierItem(repeated *history.Op) bool {
	earlier := s.Requests(repeated.Client, 0, repeated.Call)
	last := held.Last(earlier, func(op *history.Op) bool { return op.Path == s.item })
	read := held.Last(earlier, func(op *history.Op) bool { return op.Path == s.item && op.Name == wire.OpGetData.String() })
	return read != nil && read.Status == history.OK && read.Return < s.put && held.IsDelete(last) && last.Status == history.Unknown
}

// unknownClaim recognizes an item under a lock whose create lost its reply, and whose owner has not read the item.
func unknownClaim(names *regexp.Regexp) func(*symptom) *history.Op {
	return func(s *symptom) *history.Op {
		if !matches(names, s.item) || !s.exists(s.item) || s.claimOn(s.item) == nil {
			return nil
		}
		create := s.createOf(s.claimOn(s.item))
		reads := func(op *history.Op) bool { return op.Path == s.item }
		if create == nil || held.IsAnswered(create) || slices.ContainsFunc(s.sentAfter(create), reads) {
			return nil
		}
		return create
	}
}

// lockingQueueWait recognizes a consumer that has dropped its watches while an item is free.
func lockingQueueWait(s *symptom) *history.Op {
	for _, p := range s.Processes {
		if s.item == "" && (p.Client != s.waiter || !s.isIn("queue.py", "_inner_get")) {
			continue
		}
		listing := s.lastSent(p.Client, func(op *history.Op) bool {
			return held.IsListing(op) && op.Watches && path.Base(string(op.Path)) == "entries"
		})
		if listing == nil || !s.reconnectsAfter(listing) || !s.hasFreeItem(listing.Path) {
			continue
		}
		takes := func(op *history.Op) bool {
			return op.Name == wire.OpGetData.String() && op.Status == history.OK && directoryOf(op) == listing.Path
		}
		if !slices.ContainsFunc(s.sentAfter(listing), takes) {
			return listing
		}
	}
	return nil
}

// hasFreeItem asks about the item of the symptom, or about any if it has none.
func (s *symptom) hasFreeItem(entries wire.Path) bool {
	return slices.ContainsFunc(s.lastChanges(), func(c *history.Fact) bool {
		isItem := matches(kazooItem, c.Path) && c.Path.Parent() == entries && (s.item == "" || s.item == c.Path)
		return isItem && !c.Guest.Missing && s.claimOn(c.Path) == nil
	})
}
