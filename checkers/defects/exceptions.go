package defects

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file recognizes exceptions that a library should not have thrown.

func (s *symptom) throws(exceptions ...string) bool {
	return s.failure != nil && slices.Contains(exceptions, exceptionOf(s.failure.Guest.Failure))
}

func (s *symptom) isInSemaphore() bool {
	return s.isIn("InterProcessSemaphoreV2.java", "internalAcquire1Lease")
}

// nullPath recognizes a lock that uses the result of a protected create which has not succeeded.
func nullPath(s *symptom) *history.Op {
	usesPath := s.isIn("LockInternals.java", "internalLockLoop") || s.isInSemaphore() && s.isIn("ZKPaths.java", "getNodeFromPath")
	if !s.throws("NullPointerException", "IllegalArgumentException") || !usesPath {
		return nil
	}
	// The create itself need not have left the client, but the search for its node has.
	return s.lastSent(s.failure.Client, func(op *history.Op) bool { return op.Name == wire.OpGetChildren.String() })
}

// leasesAreGone recognizes a semaphore that lists its leases in another session than that of its own lease.
func leasesAreGone(s *symptom) *history.Op {
	if !s.throws("NoNodeException") || !s.isInSemaphore() || !s.isIn("GetChildrenBuilderImpl.java", "forPath") {
		return nil
	}
	return s.ifOwnNodeExpired(s.lastSent(s.failure.Client, func(op *history.Op) bool { return held.IsListing(op) && op.Code == wire.NoNode }))
}

// barrierIsGone recognizes an enter that counts the parties, or opens the barrier, after its own node has expired.
func barrierIsGone(s *symptom) *history.Op {
	if !s.throws("NoNodeException") || !s.isIn(curatorBarrier, "internalEnter") {
		return nil
	}
	return s.ifOwnNodeExpired(s.lastSent(s.failure.Client, func(op *history.Op) bool {
		return op.Code == wire.NoNode && (held.IsListing(op) || held.IsCreate(op) && isReadyNode(op.Path))
	}))
}

// ifOwnNodeExpired returns a request if the last node of its process in that directory has ended with its session, or else nil.
func (s *symptom) ifOwnNodeExpired(op *history.Op) *history.Op {
	own := held.Last(s.Nodes(), func(n *held.Node) bool {
		return op != nil && n.Client == op.Client && n.Dir() == directoryOf(op) && n.Created < s.by
	})
	if own == nil || own.Removal != held.WithSession {
		return nil
	}
	return op
}

// barrierRetry recognizes a write of a party's node that failed because its previous attempt had succeeded.
func barrierRetry(s *symptom) *history.Op {
	enters := s.throws("NodeExistsException") && s.isIn(curatorBarrier, "enter")
	leaves := s.throws("NoNodeException") && s.isIn(curatorBarrier, "checkDeleteOurPath")
	if !enters && !leaves {
		return nil
	}
	retry := s.lastSent(s.failure.Client, func(op *history.Op) bool { return !held.IsRead(op) && matches(curatorParty, op.Path) })
	if retry == nil {
		return nil
	}
	previous := s.lastSent(retry.Client, func(op *history.Op) bool { return op != retry && op.Name == retry.Name && op.Path == retry.Path })
	if previous == nil || previous.Status != history.Unknown {
		return nil
	}
	return retry
}

// startTimesOut recognizes a timeout of a client that got a session, lost that connection at once, and made no call.
func startTimesOut(s *symptom) *history.Op {
	if !s.throws("KazooTimeoutError") {
		return nil
	}
	if f := s.failure.Guest.Failure; f.Place != "client.py:start" && (f.Test == nil || f.Test.Message != "KazooTimeoutError: Connection time-out") {
		return nil
	}
	latest := s.lastSent(s.failure.Client, func(op *history.Op) bool { return held.IsHandshake(op) && op.Status == history.OK })
	if latest == nil || len(s.Session(latest.Session).Handshakes) == 0 {
		return nil
	}
	first := s.Session(latest.Session).Handshakes[0]
	calls := func(op *history.Op) bool { return op.Path != "" }
	if first.Detail == nil || first.Detail.HeardAt != first.ReturnAt || slices.ContainsFunc(s.sentAfter(first), calls) {
		return nil
	}
	return first
}
