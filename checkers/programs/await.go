package programs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// stall is a lock, an election, a barrier or a queue that makes no progress. It contradicts a rule once it has lasted.
type stall contradiction

// moment is a run up to an instant after the faults at which its programs have not been told to stop.
type moment struct {
	*run
	now clock.Instant
	// calm is since when the service has worked, or clock.Never.
	calm       clock.Instant
	waiting    []*held.Wait // the wait of each running program that has declared no outcome
	undeclared []*held.Wait // the same for programs that wait without declaring it
	outsiders  []int        // the processes that idleLock ignores
}

// atMoment calls use with the end of a history, unless that is invalid or its faults have not ended.
func atMoment(l *history.Log, now clock.Instant, use func(*moment)) { atMomentSince(l, nil, now, use) }

// atMomentSince is atMoment for a service that has worked since a fact although faults go on. Without one they must have ended.
func atMomentSince(l *history.Log, usable *history.Fact, now clock.Instant, use func(*moment)) {
	checkers.New("", nil, func(e *checkers.Evidence, _ *checkers.Result) {
		x := newRun(e)
		// The service may keep the lock of a program that has returned, so a wait behind it is no stall. How long the
		// runs of stored plans last depends on this too.
		x.KeepAbandoned, x.BroadWaits = true, l.BroadWaits
		x.Healed = cmp.Or(usable, x.Healed)
		if x.Healed == nil {
			return
		}
		m := &moment{run: x, now: now, calm: x.Healed.At, waiting: x.Waits()}
		if up := x.serviceBack(); up != nil {
			m.calm = up.ReturnAt
		} else if slices.ContainsFunc(x.Ops, func(op history.Op) bool { return isProbe(&op) }) {
			m.calm = clock.Never
		}
		m.undeclared = m.InferredLockWaits(now)
		use(m)
	}).Check(l)
}

func (m *moment) stalls() []stall {
	idle, apart := m.idleLock(), m.idleInAGroup()
	if len(idle) > 0 && len(apart) > 0 && apart[0].since < idle[0].since { // the latest turn was in another group
		idle = apart
	}
	if len(idle) == 0 {
		idle = m.idleAmongSeveral()
	}
	if len(idle) == 0 {
		idle = apart
	}
	if len(idle) == 0 {
		idle = m.leakedPermits()
	}
	return slices.Concat(idle, m.forgottenWaiters(), m.vacancies())
}

func (m *moment) lasted(s stall, patience time.Duration) bool {
	since := max(s.since, m.calm)
	return since != clock.Never && m.now.Sub(since) >= patience
}

// Undecided reports whether the programs of a history should go on for a while before they are told to stop: a lock or an
// election may have stalled, a deposed holder may never let go, or a client may never come to rest, and it is too early to say.
// Stopping would hide that. Barriers and queues are awaited first, until the fact FlowsAwaited.
// The history must be sorted, and patience is how long a stall must last.
func Undecided(l *history.Log, now clock.Instant, patience time.Duration) (undecided bool) {
	atMoment(l, now, func(m *moment) {
		if declared.OpenFlows(l) {
			undecided = m.flowsUndecided(patience)
			return
		}
		stalls := slices.DeleteFunc(m.stalls(), m.isBehindLingering)
		decided := slices.ContainsFunc(stalls, func(s stall) bool { return m.lasted(s, patience) })
		undecided = !decided && (len(stalls) > 0 || slices.ContainsFunc(m.Processes, m.isRestless) || m.awaitsOverstay(patience))
	})
	return undecided
}

// isBehindLingering reports whether a stall would be excused, so that it is not worth waiting for.
func (m *moment) isBehindLingering(s stall) bool {
	if m.BroadWaits {
		return len(m.Lingering()) > 0 && m.isContended()
	}
	return !s.Unblocked && m.LingeringAt(s.Name, s.Client) != nil
}

// isContended reports whether a program has declared a hold, a wait or a candidacy.
func (m *moment) isContended() bool {
	return len(m.Holds())+len(m.elections()) > 0 || slices.ContainsFunc(m.Facts, func(f history.Fact) bool { return f.Kind == history.AcquireBegan })
}

// Contenders returns the clients that must keep running when the faults end, or Undecided could not tell: those that may be
// waiting for a lock or standing for election, and those that may never come to rest.
func Contenders(l *history.Log, now clock.Instant) (clients []int) {
	atMoment(l, now, func(m *moment) {
		for _, g := range m.Holds() {
			clients = append(clients, g.Client)
		}
		for _, w := range slices.Concat(m.waiting, m.undeclared, m.InferredWaits(true, m.now)) {
			clients = append(clients, w.Client)
		}
		for _, t := range m.triesSince(0) {
			clients = append(clients, t.client)
		}
		for _, g := range m.Processes {
			if m.isRestless(g) {
				clients = append(clients, g.Client)
			}
		}
		clients = append(clients, m.followers()...)
	})
	sorting.Values(clients)
	return slices.Compact(clients)
}

// Candidates returns the clients that have had a node in an election. They must keep running for as long as its leader does,
// although many declare nothing until they lead.
func Candidates(l *history.Log, now clock.Instant) (clients []int) {
	if len(electionsIn(l.Facts)) > 0 { // otherwise the index is not worth building
		atMoment(l, now, func(m *moment) { clients = m.followers() })
	}
	return clients
}

// LongestLease returns the longest session timeout or lease that a history records, or 0.
func LongestLease(l *history.Log) (longest time.Duration) {
	for i := range l.Ops {
		if op := &l.Ops[i]; op.Client != probe && held.IsHandshake(op) && op.Detail != nil {
			longest = max(longest, time.Duration(op.Detail.TimeoutMillis)*time.Millisecond)
		}
	}
	for i := range l.Facts {
		if g := l.Facts[i].Guest; g != nil {
			longest = max(longest, g.TTL)
		}
	}
	return longest
}

// checkWaiters reports the stalls that had lasted long enough when the run gave up waiting for progress.
func checkWaiters(x *run, r *checkers.Result) {
	_, waits := x.turns()
	r.Examined(len(x.Holds()))
	r.Threat(waited, waits)
	for _, g := range x.Holds() {
		if g.Election && g.LostNode() {
			r.Threat(leaderLost, 1)
		}
	}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.ProgressAwaited && f.Guest != nil && !x.hasStuckProgram() {
			x.checkStalls(i, r, (*moment).stalls)
		}
	}
	if !x.hasStuckProgram() { // last, because a signature keeps its first finding, and a stall that outlasts all faults says more
		x.checkFailovers(r)
	}
}

// checkStalls judges the stalls at the i-th fact, at which the run stopped waiting. It does that as soon as one has lasted,
// and otherwise after twice the patience.
func (x *run) checkStalls(i int, r *checkers.Result, observe func(*moment) []stall) {
	end := &x.Facts[i]
	atMoment(x.Before(i), end.At, func(m *moment) {
		stalls, calm, patience := observe(m), end.At.Sub(x.Healed.At), end.Guest.Patience
		gaveUp := calm >= 2*patience && !slices.ContainsFunc(stalls, func(s stall) bool { return m.lasted(s, patience) })
		for _, s := range stalls {
			s.Short = !m.lasted(s, patience)
			if s.since == clock.Never || s.Short && !gaveUp && s.Kind != excuses.OwedItem {
				continue
			}
			s.Kind, s.By, s.At, s.Strict = cmp.Or(s.Kind, excuses.Stall), end.Seq, end.At, end.Guest.Strict || x.strict()
			s.text, s.evidence = fmt.Sprintf("at %s, after %s without faults, %s", end.At, calm, s.text), append(s.evidence, end.Seq)
			r.Examined(1)
			m.decide(r, contradiction(s))
		}
	})
}

// hasStuckProgram reports whether the rule Stuck covers the run. It then names the cause better, from the program's stacks.
func (x *run) hasStuckProgram() bool {
	if len(x.Censuses) == 0 {
		return false
	}
	c := x.Censuses[0]
	return c.Guest.Patience != 0 && x.Quiet(x.lastElection(c), c.At) > c.Guest.Patience &&
		slices.ContainsFunc(c.Goroutines, func(f *history.Fact) bool { return f.Guest.Group.Main })
}
