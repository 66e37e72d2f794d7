package programs

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// The limits for a ZooKeeper client that has not been told to stop. It may be as busy as it likes, if that is work.
const (
	// maxDialRate is how many times a second it may dial, on average over held.StormTime.
	maxDialRate = 30
)

// activity is what one ZooKeeper client did up to an instant.
type activity struct {
	client   int
	now      clock.Instant
	dials    []*history.Fact
	requests []*history.Op
}

// activityOf returns what a client did between two instants.
func (x *run) activityOf(g *held.Process, from, to clock.Instant) activity {
	outside := func(at clock.Instant) bool { return at < from || at > to }
	return activity{
		client: g.Client, now: to,
		dials:    slices.DeleteFunc(slices.Clone(g.Dials), func(f *history.Fact) bool { return !f.Guest.ZooKeeper || outside(f.At) }),
		requests: slices.DeleteFunc(x.SentBy(g, checkers.Endless), func(op *history.Op) bool { return outside(op.CallAt) }),
	}
}

// isRestless reports whether a running client does something that is a finding if it goes on.
func (m *moment) isRestless(g *held.Process) bool {
	if m.calm != clock.Never && m.now.Sub(m.calm) >= held.RestTime || !m.IsRunning(g.Client, checkers.Endless) {
		return false
	}
	if m.calm != clock.Never {
		if a := m.activityOf(g, m.calm.Add(held.RejoinTime), m.now); a.dialsWildly(held.StormTime) || a.storms() {
			return false // it is a finding already
		}
	}
	a := m.activityOf(g, m.now.Add(-held.Recently), m.now)
	failing := len(failedAttempts(&held.Process{Dials: a.dials}, a.requests, 0, checkers.Endless)) > 0
	return failing || len(a.unclosed()) >= minTries || a.dialsWildly(time.Second) || len(a.failureStorm()) >= stormLength/4
}

// stops returns the instants after the faults at which programs were told to stop. The run must have a census.
func (x *run) stops() (all []clock.Instant) {
	for i := range x.Facts {
		if x.Facts[i].Kind == history.ProgressAwaited {
			all = append(all, x.Facts[i].At)
		}
	}
	return append(all, x.Censuses[0].Guest.Since)
}

// check applies the rule Rests. The activity must begin after the faults.
func (a activity) check(r *checkers.Result) {
	if a.dialsWildly(held.StormTime) {
		first, latest := a.dials[0], a.dials[len(a.dials)-1]
		r.Find(Rests, "it dials without a pause", outcome.Bug, []uint64{first.Seq, latest.Seq},
			"%s dialed %d times from %s to %s, without any fault", who(r, a.client), len(a.dials), first.At, latest.At)
	} else if dropped := a.dropped(); len(dropped) > maxAttempts {
		reportReconnects(r, a.client, dropped[0], dropped[len(dropped)-1], len(dropped))
	}
	if a.storms() {
		reportStorm(r, a.client, a.failureStorm())
	}
}

func (a activity) storms() bool {
	storm := a.failureStorm()
	return len(storm) >= stormLength && a.now.Sub(storm[0].CallAt) >= held.StormTime
}

// dialsWildly reports whether the client exceeded maxDialRate in each of the last seconds. A load generator may: it opens
// a session for each write, and closes it.
func (a activity) dialsWildly(during time.Duration) bool {
	for end := a.now; a.now.Sub(end) < during; end = end.Add(-time.Second) {
		n := 0
		for _, f := range a.dials {
			if end.Add(-time.Second) < f.At && f.At <= end {
				n++
			}
		}
		if n < maxDialRate {
			return false
		}
	}
	tasks := map[wire.SessionID]bool{}
	for _, op := range a.requests {
		if changesState(op) && !held.IsClose(op) {
			tasks[op.Session] = true
		}
	}
	return 2*len(tasks) < len(a.dials) || 2*len(a.unclosed()) > len(a.dials)
}

// unclosed returns the successful handshakes of the connections that did not end with the close of their session.
func (a activity) unclosed() (all []*history.Op) {
	closed := map[wire.SessionID]bool{}
	for _, op := range slices.Backward(a.requests) {
		if held.IsHandshake(op) && op.Status == history.OK {
			if !closed[op.Session] {
				all = append(all, op)
			}
			closed[op.Session] = false
		}
		closed[op.Session] = closed[op.Session] || held.IsClose(op)
	}
	slices.Reverse(all)
	return all
}

// dropped returns the unclosed connections that the client no longer uses, provided that it is still making new ones.
// The connections of a pool go on with their pings.
func (a activity) dropped() []*history.Op {
	all := a.unclosed()
	if len(all) == 0 || a.now.Sub(all[len(all)-1].CallAt) >= held.Recently {
		return nil
	}
	return slices.DeleteFunc(all, func(op *history.Op) bool {
		return op.Detail == nil || a.now.Sub(op.Detail.HeardAt) < max(held.Recently, time.Duration(op.Detail.TimeoutMillis)*time.Millisecond/2)
	})
}

// failureStorm returns the last requests, as far as each was refused and the next followed without a pause.
func (a activity) failureStorm() []*history.Op {
	i, next := len(a.requests), a.now
	for ; i > 0; i-- {
		op := a.requests[i-1]
		awaited := checkers.End(op) == checkers.Endless || op.ReturnAt > a.now
		if !awaited && (op.Status != history.Fail || held.IsHandshake(op) || next.Sub(op.ReturnAt) > held.StormGap) {
			break
		}
		next = op.CallAt
	}
	storm := a.requests[i:]
	if answered := slices.DeleteFunc(slices.Clone(storm), func(op *history.Op) bool { return op.Status != history.Fail }); 2*len(answered) < len(storm) {
		return nil
	}
	return storm
}
