package excuses

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds evidence that the thread which releases a lock was waiting in a call. A library keeps a call to ZooKeeper
// to itself while it is disconnected, so the history shows such a call only if it is sent after the reconnect.

// inACall: the holder's calls to a counter were slow, or it finished a call to ZooKeeper after its reconnect and then let go.
func inACall(x *held.Index, c *Case) *Evidence {
	if e := delayedBy(hindrances)(x, c); e != nil {
		return e
	}
	if !mayBeInLibrary(x, c) {
		return nil
	}
	kept := keptCall(x, c.Hold)
	if kept == nil || delayedBy(libraryWaits)(x, c) == nil {
		return nil
	}
	return evidence(kept.Call, "its library sent %s only at %s, after a reconnect", kept.Name, kept.CallAt)
}

// perhapsInACall: the holder let go while a call can still have been waiting, but the history shows no such call.
func perhapsInACall(x *held.Index, c *Case) *Evidence {
	if !mayBeInLibrary(x, c) || letsGoAtLost(x, c.Hold) || delayedBy(libraryWaits)(x, c) == nil {
		return nil
	}
	return evidence(c.Hold.Evidence, "holders of this lock use ZooKeeper in their turns, so it may have been waiting in a call, or it ignores a disconnect")
}

func mayBeInLibrary(x *held.Index, c *Case) bool {
	return (c.Deadline.Signal == Silence || c.Deadline.Signal == Refusal) && callsService(x, c.Hold)
}

// callsService reports whether the holder of a lock may be inside a call to the service, which is then its resource.
// A turn may be cut before its first call, so the other turns at that lock count too.
func callsService(x *held.Index, h *held.Hold) bool {
	if h.Election {
		return false
	}
	return !x.ZooKeeper || slices.ContainsFunc(x.Locks(), func(o *held.Hold) bool {
		return (x.BroadWaits || isSameLock(h, o)) && slices.ContainsFunc(x.Requests(o.Client, o.From, o.Until), isWorkOf(o))
	})
}

// isSameLock allows for two names of one queue, such as those of a reader and a writer.
func isSameLock(a, b *held.Hold) bool {
	if a.Name == b.Name {
		return true
	}
	m, n := a.Node(), b.Node()
	return m != nil && n != nil && m.Dir() == n.Dir() && held.IsSequential(m.Path) && held.IsSequential(n.Path)
}

// isWorkOf returns whether a request is work under a hold, and neither a watch nor a look at the holder's own node.
func isWorkOf(h *held.Hold) func(*history.Op) bool {
	return func(op *history.Op) bool {
		ofOwnNode := h.Node() != nil && op.Path == h.Node().Path && held.IsRead(op)
		return held.IsMulti(op) || op.Path != "" && !op.Watches && !ofOwnNode
	}
}

// keptCall returns the first request of a hold that was sent in a later session than its own, or nil.
func keptCall(x *held.Index, h *held.Hold) *history.Op {
	own := x.Session(x.Basis(h).Session)
	return held.First(x.Requests(h.Client, h.From, h.Until), func(op *history.Op) bool {
		return isCall(op) && x.Session(op.Session).Opened() > max(own.Opened(), h.From)
	})
}

// isCall leaves out what a library sends by itself.
func isCall(op *history.Op) bool {
	return held.IsMulti(op) || op.Path != "" && !held.Within(op.Path, held.BuiltIn)
}

// libraryWaits adds to the hindrances the times in which the library can have kept a call. Each lasts from the last message of a
// connection until the first call on the next has returned, and at most for as long as a library backs off.
func libraryWaits(x *held.Index, c *Case) []span {
	all, h := hindrances(x, c), c.Hold
	for _, gap := range disconnections(x, h.Client) {
		back := gap.To
		if back == clock.Never && x.Healed != nil {
			back = max(gap.From, x.Healed.At)
		}
		if back != clock.Never {
			gap.To = back.Add(back.Sub(gap.From) + held.RetryGap)
		}
		first := held.First(x.Requests(h.Client, h.From, h.Until), func(op *history.Op) bool { return isCall(op) && op.CallAt >= back })
		if first != nil && first.CallAt <= gap.To {
			gap.To = spanOf(first).To
		}
		all = append(all, gap)
	}
	return all
}

// letsGoAtLost reports whether a listener released a lock when its library gave the session up. Its thread was then not waiting
// in a call, and had been notified of the disconnect before. It is taken for a listener if it is not the thread that acquired
// the lock, although that thread releases in all turns that end normally.
func letsGoAtLost(x *held.Index, h *held.Hold) bool {
	if !isHandedOver(h) || keptCall(x, h) != nil {
		return false
	}
	endsNormally := func(o *held.Hold) bool {
		return isSameLock(h, o) && isHandedOver(o) && o.Node() != nil && o.Node().Removal == held.ByRequest && !followsDisconnect(x, o)
	}
	if slices.ContainsFunc(x.Locks(), endsNormally) {
		return false
	}
	session := x.Session(x.Basis(h).Session)
	if refusal := x.Refusal(h.Client, session.ID, h.From, h.Until); refusal != nil {
		return h.EndAt.Sub(refusal.ReturnAt) <= held.LateCallback
	}
	heard, timeout := session.LastHeard()
	return h.EndAt <= heard.Add(timeout*5/3+held.LateCallback)
}

func isHandedOver(h *held.Hold) bool {
	return h.Release != nil && h.Release.Detail != nil && h.Release.Detail.OtherThread
}

// followsDisconnect reports whether a hold ended while its process had no connection.
func followsDisconnect(x *held.Index, h *held.Hold) bool {
	return slices.ContainsFunc(disconnections(x, h.Client), func(gap span) bool {
		return gap.To != clock.Never && gap.From < h.EndAt && h.EndAt <= gap.To
	})
}

// configNode is what Curator reads and watches on each connection.
const configNode = held.BuiltIn + "/config"

// leadsUntilLost: a library reports a disconnect after two thirds of a session, and Curator gives the session up a whole timeout
// later. Leading until then is its documented trade-off. A library without such a timer reports LOST only when a server refuses
// the session, which can take any time. So a leader that stepped down only then must be known to use Curator.
func leadsUntilLost(x *held.Index, c *Case) *Evidence {
	h := c.Hold
	if !h.Election || c.Deadline.Signal != Silence {
		return nil
	}
	session := x.Basis(h).Session
	_, timeout := x.Session(session).LastHeard()
	due, _ := Deadline{Since: c.Deadline.Since, Allowed: timeout*5/3 + held.LateCallback}.after(hindrances(x, c))
	if h.Until == held.Endless || h.EndAt > due {
		return nil
	}
	if x.Refusal(h.Client, session, h.From, h.Until) != nil && !usesCurator(x, h.Client) {
		return nil
	}
	return evidence(h.Until, "it stepped down at %s, as a leader does that waits for LOST; stepping down at SUSPENDED prevents this", h.EndAt)
}

func usesCurator(x *held.Index, client int) bool {
	return !usesGoLibrary(x, client) && slices.ContainsFunc(x.Requests(client, 0, held.Endless), func(op *history.Op) bool {
		return op.Path == configNode && op.Watches && op.Name == wire.OpGetData.String()
	})
}
