package checkers

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// shutdownTime is how soon after a failed call its program must close the session or end, for that to be the call's cleanup.
const shutdownTime = time.Second

// isAccountedFor reports whether a node that outlived a user's failed call for a lock is no orphan of that call.
func (o *orphan) isAccountedFor(failed *history.Op, n *Ephemeral) bool {
	return o.judgesPrograms() && (o.shutsDown(failed, n) || o.asksInParallel(failed.Client, max(failed.Return, n.Created)))
}

// judgesPrograms is false where the rule is about a library's call alone, as in the built-in scenarios of locks.
func (o *orphan) judgesPrograms() bool {
	return slices.ContainsFunc(o.Facts, func(f history.Fact) bool { return f.Guest != nil && f.Guest.HoldRules })
}

// isOfNextAttempt reports whether a client requested a node after it had announced another attempt. One that never returns is no
// operation of the history.
func (o *orphan) isOfNextAttempt(failed *history.Op, n *Ephemeral) bool {
	next := slices.IndexFunc(o.Facts, func(f history.Fact) bool {
		return f.Kind == history.AcquireBegan && f.Client == failed.Client && failed.Return < f.Seq && f.Seq < n.Created
	})
	if next < 0 {
		return false
	}
	return slices.ContainsFunc(o.index().Requests(failed.Client, o.Facts[next].Seq, n.Created), func(op *history.Op) bool {
		return held.IsCreate(op) && op.Status != history.Fail && strings.HasPrefix(n.Path, string(op.Path)) // without a reply it lacks the number
	})
}

// shutsDown reports whether the program gave up the node's session at once.
func (o *orphan) shutsDown(failed *history.Op, n *Ephemeral) bool {
	limit := failed.ReturnAt.Add(shutdownTime)
	closes := func(op history.Op) bool {
		return op.Kind == history.Wire && op.Name == wire.OpCloseSession.String() && op.Session == n.Session && op.CallAt <= limit
	}
	ends := func(f history.Fact) bool {
		return f.Kind == history.Returned && f.Client == failed.Client && f.Seq > failed.Return && f.At <= limit
	}
	return slices.ContainsFunc(o.Ops, closes) || slices.ContainsFunc(o.Facts, ends)
}

// asksInParallel reports whether a client, up to a position, has asked for a lock before it knew the outcome for another.
// A failure names no lock, so nothing then tells which of its calls have ended.
func (o *orphan) asksInParallel(client int, until uint64) bool {
	var outcomes []uint64 // ascending, because a client's calls are recorded one after the other
	for i := range o.Ops {
		if op := &o.Ops[i]; (op.Kind == history.Acquire || op.Kind == history.Phantom) && op.Client == client && op.Return != 0 {
			outcomes = append(outcomes, op.Return)
		}
	}
	var previous uint64
	for i := range o.Facts {
		f := &o.Facts[i]
		if f.Kind != history.AcquireBegan || f.Client != client || f.Seq > until {
			continue
		}
		next, _ := slices.BinarySearch(outcomes, previous)
		ended := next < len(outcomes) && outcomes[next] < f.Seq
		if previous != 0 && !ended && !o.Died.Between(client, previous, f.Seq) {
			return true
		}
		previous = f.Seq
	}
	return false
}

// wentWithSession reports whether the node's session expired before a user's program had the time to delete the node. Only the
// time counts in which it heard from the servers.
func (o *orphan) wentWithSession(failed *history.Op, n *Ephemeral) bool {
	x := o.index()
	session := x.Session(n.Session)
	isGuest := slices.ContainsFunc(o.Facts, func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client == failed.Client })
	if !isGuest || failed.Kind == history.Release && !o.judgesPrograms() || session.Expired == nil || n.Deleted == Endless {
		return false
	}
	var connected time.Duration
	for _, hello := range session.Handshakes {
		if hello.Detail != nil {
			connected += max(0, hello.Detail.HeardAt.Sub(max(hello.ReturnAt, failed.ReturnAt, x.TimeOf(n.Created))))
		}
	}
	return connected <= shutdownTime
}
