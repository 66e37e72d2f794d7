package deployment

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Many servers exit by design when they lose their session with ZooKeeper. This file finds the evidence for that.

const (
	// shutdownTime is how long after it has noticed the loss a server may take to exit.
	shutdownTime = 30 * time.Second
	// startupTime is for how long a server counts as starting.
	startupTime = time.Second
)

// sessionTrouble says what the faults have done to a server that exits now. It has lost its session if:
//
//   - the ensemble has ended one, or it has heard nothing in one for so long that a client gives it up;
//   - it has got none, and a fault was on;
//   - it was still starting when a fault cost it a request, which is when many servers do not retry; or
//   - the session of its previous incarnation was still open when it started, so that its nodes were in the way.
func sessionTrouble(log *history.Log, server int, now clock.Instant) (lost, disconnected bool) {
	x := held.Of(log.Sorted())
	if len(x.Faults()) == 0 {
		return false, false
	}
	start := lastStart(log, server)
	since := max(start.At, now.Add(-shutdownTime))
	connected := false
	for _, s := range x.Sessions(server) {
		if len(s.Handshakes) == 0 {
			continue
		}
		if s.Opened() < start.Seq {
			lost = lost || s.Closed == nil || s.Closed.At > since
			continue
		}
		connected = true
		lost = lost || expiredSince(x, s, since) || silentSince(s, since, now)
		disconnected = disconnected || faultSince(x, since) && brokeSince(s, since)
	}
	usesZooKeeper := len(x.Process(server).Dials) > 0 || len(x.Sessions(server)) > 0
	neverSettled := !connected || now.Sub(start.At) < startupTime && lostRequest(x, server, start.Seq)
	return lost || usesZooKeeper && neverSettled && faultSince(x, since), disconnected
}

// lostRequest reports whether a request that was sent after a position has ended without a reply.
func lostRequest(x *held.Index, server int, from uint64) bool {
	return held.First(x.Requests(server, from, held.Endless), func(op *history.Op) bool { return op.Status == history.Unknown }) != nil
}

func lastStart(log *history.Log, server int) (start history.Fact) {
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.Started && f.Client == server {
			start = *f
		}
	}
	return start
}

func faultSince(x *held.Index, since clock.Instant) bool {
	for _, f := range x.Faults() {
		if f.Felt >= since {
			return true
		}
	}
	return false
}

// expiredSince reports whether a session has ended unasked after an instant, or its client has learned of that since.
func expiredSince(x *held.Index, s *held.Session, since clock.Instant) bool {
	if refusal := x.Refusal(s.Client, s.ID, 0, held.Endless); refusal != nil {
		return refusal.ReturnAt >= since
	}
	closes := func(op *history.Op) bool { return held.IsClose(op) && op.Session == s.ID && op.Call < s.Closed.Seq }
	return s.Closed != nil && s.Closed.At >= since && held.First(x.Requests(s.Client, 0, held.Endless), closes) == nil
}

// silentSince reports whether a silence of two thirds of the session's timeout has ended after an instant, or lasts until now.
func silentSince(s *held.Session, since, now clock.Instant) bool {
	for i, hello := range s.Handshakes {
		until := now
		if i+1 < len(s.Handshakes) {
			until = s.Handshakes[i+1].ReturnAt
		} else if s.Closed != nil {
			until = s.Closed.At
		}
		if d := hello.Detail; d != nil && until >= since && until.Sub(d.HeardAt) >= time.Duration(d.TimeoutMillis*2/3)*time.Millisecond {
			return true
		}
	}
	return false
}

// brokeSince reports whether a connection of the session has ended, which was in use shortly before an instant or later.
func brokeSince(s *held.Session, since clock.Instant) bool {
	_, timeout := s.LastHeard()
	broke := func(hello *history.Op) bool {
		return hello.Detail != nil && hello.Detail.Closed && hello.Detail.HeardAt.Add(timeout) >= since
	}
	return held.First(s.Handshakes, broke) != nil
}

// exitOnDisconnect is the warning about a server that exits with 0 after such trouble. That is no crash.
func exitOnDisconnect(role, host string, at clock.Instant) history.Warning {
	return history.Warning{
		Kind: warnings.ExitOnDisconnect, Subject: "role " + role,
		Message: fmt.Sprintf("at %s %s exits with 0 after a fault has broken its connection to ZooKeeper, and is started again", at, host),
		Remedy:  "make sure that production restarts it after an exit with 0 too",
	}
}
