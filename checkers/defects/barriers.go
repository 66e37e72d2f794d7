package defects

import (
	"path"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

func watchesExistence(op *history.Op) bool { return op.Watches && op.Name == wire.OpExists.String() }

// barrierWait recognizes a dropped watch on a barrier that has been removed since.
func barrierWait(s *symptom) *history.Op {
	if !s.mayWaitIn("barrier.py", "wait") {
		return nil
	}
	watch := s.lastSent(s.waiter, watchesExistence)
	if watch == nil || watch.Status != history.OK || matches(kazooParty, watch.Path) || !s.isDropped(watch) || s.exists(watch.Path) {
		return nil
	}
	return watch
}

// partyWatch returns the last watch of a process in the double barrier that it has entered last, or nil.
func (s *symptom) partyWatch(client int, names *regexp.Regexp) *history.Op {
	create := s.lastSent(client, func(op *history.Op) bool { return held.IsCreate(op) && matches(names, op.Path) })
	if create == nil {
		return nil
	}
	return s.lastSent(client, func(op *history.Op) bool { return watchesExistence(op) && directoryOf(op) == directoryOf(create) })
}

// stuckParty returns the watch of the waiter, or else of a party of a barrier that the waiter has entered, that isStuck.
func (s *symptom) stuckParty(names *regexp.Regexp, isStuck func(watch *history.Op) bool) *history.Op {
	own := s.partyWatch(s.waiter, names)
	if own == nil || isStuck(own) {
		return own
	}
	for _, p := range s.Processes {
		watch := s.partyWatch(p.Client, names)
		meets := func(op *history.Op) bool { return held.IsCreate(op) && directoryOf(op) == directoryOf(watch) }
		if watch != nil && isStuck(watch) && s.lastSent(s.waiter, meets) != nil {
			return watch
		}
	}
	return nil
}

// doubleBarrierWait recognizes a party of kazoo's whose dropped watch has missed a change, or that lost its node while others came.
func doubleBarrierWait(s *symptom) *history.Op {
	if !s.mayWaitIn("barrier.py", "_inner_enter") && !s.mayWaitIn("barrier.py", "_inner_leave") {
		return nil
	}
	return s.stuckParty(kazooParty, func(watch *history.Op) bool {
		return s.isDropped(watch) && !s.movesOn(watch) && (s.missesChange(watch) || s.isUncounted(watch))
	})
}

// movesOn reports whether a party has begun to leave after a watch.
func (s *symptom) movesOn(watch *history.Op) bool {
	return slices.ContainsFunc(s.sentAfter(watch), func(op *history.Op) bool { return held.IsDelete(op) && directoryOf(op) == directoryOf(watch) })
}

// isUncounted reports whether a party's session ended before another party arrived.
func (s *symptom) isUncounted(watch *history.Op) bool {
	own := held.Last(s.Nodes(), func(n *held.Node) bool { return n.Client == watch.Client && n.Dir() == directoryOf(watch) })
	return own != nil && own.Removal == held.WithSession && slices.ContainsFunc(s.Nodes(), func(n *held.Node) bool {
		return n.Dir() == directoryOf(watch) && n.Client != watch.Client && own.Ended < n.Born && n.Created < s.by
	})
}

func isReadyNode(p wire.Path) bool { return path.Base(string(p)) == "ready" }

// entersAgain recognizes a party of kazoo's that was counted when the barrier opened. It has repeated its enter after a reconnect,
// when another had already begun to leave and so had deleted the ready node.
func entersAgain(s *symptom) *history.Op {
	if !s.mayWaitIn("barrier.py", "_inner_enter") && !s.mayWaitIn("barrier.py", "_inner_leave") {
		return nil
	}
	return s.stuckParty(kazooParty, func(watch *history.Op) bool {
		own := held.First(s.Nodes(), func(n *held.Node) bool { return n.Client == watch.Client && n.Dir() == directoryOf(watch) })
		if own == nil || !isReadyNode(watch.Path) || watch.Code != wire.NoNode || s.exists(watch.Path) {
			return false
		}
		create := s.createOf(own)
		isOneCall := create != nil && !s.movesOn(create) && !s.Died.Between(own.Client, create.Call, s.by)
		return isOneCall && slices.ContainsFunc(s.Requests(own.Client, create.Call, watch.Call), held.IsHandshake) && s.isCreatedBeside(watch.Path, own)
	})
}

// isCreatedBeside reports whether a path was created while a node existed.
func (s *symptom) isCreatedBeside(p wire.Path, n *held.Node) bool {
	creates := func(c *history.Fact) bool { return c.Path == p && c.Guest.Event == wire.NodeCreated }
	for _, t := range s.Transactions() {
		if existsAt(n, t.Seq) && slices.ContainsFunc(t.Changes, creates) {
			return true
		}
	}
	return false
}

// enterMissesReady recognizes a party of Curator's that is still in enter after a reconnect, although it should have returned.
func enterMissesReady(s *symptom) *history.Op {
	if !s.mayWaitIn(curatorBarrier, "internalEnter") && !s.mayWaitIn(curatorBarrier, "internalLeave") {
		return nil
	}
	return s.stuckParty(curatorParty, func(watch *history.Op) bool {
		enters := isReadyNode(watch.Path) && s.reconnectsAfter(watch) && !s.movesOn(watch)
		return enters && (s.missesChange(watch) || s.isUncounted(watch) || s.ignoresTimeout(watch))
	})
}

// ignoresTimeout reports whether the waiter has called enter with a timeout, and reconnected before it began to wait. The enter
// without a timeout calls the other, and so has two frames.
func (s *symptom) ignoresTimeout(watch *history.Op) bool {
	enters := slices.DeleteFunc(slices.Clone(s.stack), func(f history.Site) bool {
		return path.Base(f.File) != curatorBarrier || lastName(f.Function) != "enter"
	})
	count := s.lastSent(s.waiter, func(op *history.Op) bool { return held.IsListing(op) && op.Path == directoryOf(watch) })
	if watch.Client != s.waiter || len(enters) != 1 || count == nil {
		return false
	}
	return slices.ContainsFunc(s.Requests(s.waiter, watch.Call, count.Call), held.IsHandshake)
}

const curatorBarrier = "DistributedDoubleBarrier.java"

// entersEarly recognizes an enter that returned as soon as it had counted the parties on a new connection. One that has timed out
// ends later, and one that was given too few parties creates the ready node.
func entersEarly(s *symptom) *history.Op {
	if s.passed == nil {
		return nil
	}
	before := symptom{Index: s.Index, by: s.passed.Seq}
	watch := before.partyWatch(s.passed.Client, curatorParty)
	if watch == nil || !isReadyNode(watch.Path) || watch.Code != wire.NoNode || !before.reconnectsAfter(watch) || before.exists(watch.Path) {
		return nil
	}
	count := before.lastSent(watch.Client, func(op *history.Op) bool { return directoryOf(op) == directoryOf(watch) })
	if !held.IsListing(count) || count.Status != history.OK || before.reconnectsAfter(count) || s.passed.At.Sub(count.ReturnAt) > atOnce {
		return nil
	}
	return count
}
