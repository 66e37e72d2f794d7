package runchecks

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Under the engine rule RecoveryIsEstimated no fact says that a server has missed a dependency. This file estimates it.

const (
	// firstSteps is how long a server counts as starting although all that it depends on is up.
	firstSteps = time.Second
	// leastStart is the least time that a server which has restarted is taken to need before it serves.
	leastStart = 2 * time.Second
	// leastRecovery replaces it if the other server exits in its first steps. After a crash PostgreSQL syncs a thousand files,
	// which takes seconds that its first start does not predict.
	leastRecovery = 10 * time.Second
)

// unavailableAtStart returns the dependency that a server has had to do without from its start until it crashed, provided
// that the server recovered later. Otherwise it returns 0. Many servers exit if their database is away when they start,
// and rely on their supervisor to try again.
func (d Dependencies) unavailableAtStart(log *history.Log, crash *history.Fact) int {
	server, x := -crash.Client, crash.Guest.Failure
	if x.Kind != history.Crashed || x.KeepsExiting || len(d[server]) == 0 || !recovered(log, server, crash.Seq) {
		return 0
	}
	own := slices.DeleteFunc(startsOf(log, server), func(at clock.Instant) bool { return at > crash.At })
	if len(own) == 0 {
		return 0
	}
	from, until := own[len(own)-1].Add(firstSteps), crash.At
	for _, dependency := range d[server] {
		least := leastStart
		if until <= from || isUnreachable(log, server, dependency, from, until.Add(-firstSteps)) { // a partition delays its first steps
			least = leastRecovery
		}
		// The first start waited for the dependency to be ready. A start after a crash has more to do.
		startTime := max(least, 2*own[0].Sub(slices.Min(append(startsOf(log, dependency), own[0]))))
		if isDown(log, dependency, startTime, from, until) || isUnreachable(log, server, dependency, from, until) {
			return dependency
		}
	}
	return 0
}

func startsOf(log *history.Log, server int) (all []clock.Instant) {
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Server == server && f.Kind == history.Started {
			all = append(all, f.At)
		}
	}
	return all
}

// recovered reports whether a server is running at the end, in a later incarnation, or the service works without it.
func recovered(log *history.Log, server int, after uint64) bool {
	for _, f := range slices.Backward(log.Facts) {
		if f.Server == server && (f.Kind == history.Started || f.Kind == history.Stopped) {
			if f.Kind == history.Started && f.Seq > after {
				return true
			}
			break
		}
	}
	return slices.ContainsFunc(log.Ops, func(op history.Op) bool {
		return op.Kind == history.Probe && op.Status == history.OK && op.Return > after
	})
}

// isDown reports whether a server is down or starting at until, and has been since from or earlier.
func isDown(log *history.Log, server int, startTime time.Duration, from, until clock.Instant) bool {
	var down, up clock.Instant // the latest outage
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Server != server || f.At > until:
		case f.Kind == history.Stopped && f.At > up:
			down, up = f.At, clock.Never
		case f.Kind == history.Stopped:
			up = clock.Never
		case f.Kind == history.Started && up == clock.Never:
			up = max(f.At.Add(startTime), log.AfterBackoff(f.At))
		}
	}
	return down <= from && until < up
}

// isUnreachable reports whether a fault that began at from or earlier may still keep two servers apart at until.
func isUnreachable(log *history.Log, server, dependency int, from, until clock.Instant) bool {
	return slices.ContainsFunc(log.FaultSpans(), func(s history.FaultSpan) bool {
		hits := func(n int) bool { return s.On.Hosts != nil && slices.Contains(s.On.Hosts.Servers, n) }
		if s.On.At > from || log.AfterBackoff(s.End()) < until {
			return false
		}
		switch f := s.On.Fault; fault.Kind(f.Kind) {
		case fault.Pause, fault.Refuse:
			return hits(dependency)
		case fault.SlowCPU: // either may make a call time out
			return hits(dependency) || hits(server)
		case fault.Isolate, fault.OneWay:
			return hits(dependency) != hits(server)
		case fault.Cut:
			other := func(end history.Target) bool {
				return end.Index > 0 && (end.Kind != "server" || end.Index != server && end.Index != dependency)
			}
			return f.Who.Kind == "link" && !other(f.From) && !other(f.To)
		case fault.Halves, fault.Scatter: // the history does not say which links these block
			return true
		}
		return false
	})
}
