package supervisor

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// comeback is how one server fares after the faults.
type comeback struct {
	exempt    bool          // it lacks something that it needs, through no fault of its own
	backAt    clock.Instant // when it was first ready again, or Never
	missingAt clock.Instant // the last instant before that at which it is known not to have been
	exitedAt  clock.Instant // of its latest exit
	clearedAt clock.Instant // when the run concluded that it has recovered, or 0
	// probation is how long an incarnation must run to show that it has got past the exit of the one before.
	probation time.Duration

	worker        bool          // it has no port
	observedUntil clock.Instant // the run goes on until then, although it is ready
	recheck       bool          // its check is to be repeated, although it is ready
}

// observe is called when a server is first ready again. That shows little of a worker. Without a check it may still be warming up,
// and a check may have read a heartbeat from before the faults.
func (s *Supervisor) observe(v *server) {
	switch {
	case !v.worker:
	case v.Thorough && s.Policy.Recheck > 0:
		v.recheck, v.checkAt = true, s.now.Add(s.Policy.Recheck)
	case v.incarnations > 1:
		v.observedUntil = v.StartedAt.Add(s.Policy.Probation)
	}
}

func (v *server) missedAt(at clock.Instant) {
	if v.backAt == clock.Never {
		v.missingAt = max(v.missingAt, at)
	}
}

// mustRecover includes a server without a check if an exit of it was excused, on the condition that it works later.
func (v *server) mustRecover() bool {
	return (v.hasCheck() || v.probation > 0) && !v.exempt && !v.isDone()
}

func (s *Supervisor) required(v *server) bool { return v.mustRecover() && !s.MayBeRemoved(v.number) }

// MayBeRemoved reports whether an operator may have taken a server out of service. What a command does is unknown, so
// that holds for its target, and for any member of a role that goes on without it.
func (s *Supervisor) MayBeRemoved(n int) bool {
	v := s.server(n)
	goesOn := func(other *server) bool {
		return other != v && other.State == Running && (other.Ready || !other.hasCheck()) && (other.Role == v.Role || v.actedOn)
	}
	return s.acted && !s.Policy.Estimates && s.some(goesOn)
}

// beginRecovery exempts the whole role of a server under a lasting fault, because a check may count the members.
func (s *Supervisor) beginRecovery(hit, workers []int) {
	s.recovering = true
	lacking := func(v *server) bool {
		return v.NeedsClient || slices.ContainsFunc(hit, func(n int) bool { return s.server(n).Role == v.Role })
	}
	for _, v := range s.servers {
		v.exempt, v.backAt = lacking(v) || slices.ContainsFunc(s.needs(v), lacking), clock.Never
		v.worker = slices.Contains(workers, v.number)
		if v.State == Running {
			v.failure = ""
		}
		if v.mustRecover() {
			s.beginWatch(v, max(s.now.Add(s.Policy.Grace), v.StartedAt.Add(s.Policy.StayUp)))
		}
	}
}

func (v *server) recovered(now clock.Instant) bool {
	return v.Ready && now.Sub(v.StartedAt) >= v.probation
}

// Missing returns the servers that have yet to recover.
func (s *Supervisor) Missing(now clock.Instant) (servers []int) {
	for _, v := range s.servers {
		if s.recovering && v.mustRecover() && !v.recovered(now) {
			servers = append(servers, v.number)
		}
	}
	return servers
}

// Waits reports whether the run should go on for the sake of a server, if all were due at an instant.
func (s *Supervisor) Waits(now, due clock.Instant) bool {
	observed := func(v *server) bool { return v.Watched && v.Ready && (v.recheck || now < v.observedUntil) }
	return s.some(observed) || slices.ContainsFunc(s.Missing(now), func(n int) bool {
		switch {
		case s.server(n).lost() || s.heldUp(s.server(n), (*server).lost):
			return false
		case s.MayBeRemoved(n):
			return now < due
		}
		return now < due.Add(s.Policy.Overtime)
	})
}

// BackAt returns when the last server that can recover was first ready again. It is Never until then.
func (s *Supervisor) BackAt() (at clock.Instant) {
	for _, v := range s.servers {
		if s.recovering && s.required(v) && !v.lost() {
			at = max(at, v.backAt)
		}
	}
	return at
}

// heldUp reports whether a server needs one that has failed, and that does not need it in turn. The blame then lies there.
func (s *Supervisor) heldUp(v *server, failed func(*server) bool) bool {
	return slices.ContainsFunc(s.needs(v), func(peer *server) bool { return failed(peer) && !slices.Contains(s.needs(peer), v) })
}

// conclude calls a server late only if it was seen not to be ready when it was due, so the pauses between checks never count.
func (s *Supervisor) conclude(due clock.Instant) {
	if !s.recovering {
		return
	}
	missing := func(v *server) bool { return v.lost() || v.mustRecover() && !v.recovered(s.now) }
	late := func(v *server) bool { return v.mustRecover() && v.missingAt > due }
	for _, v := range s.servers {
		if s.required(v) && !missing(v) {
			v.clearedAt = s.now
		}
		switch {
		case !s.required(v) || s.heldUp(v, missing):
		case missing(v):
			s.record(v, v.notReady(due))
		case late(v) && !s.heldUp(v, late):
			s.record(v, history.Fact{Kind: factkind.ReadyLate, Guest: &history.Guest{Since: due, Patience: v.backAt.Sub(due)}})
		}
	}
	s.recovering = false
	s.endWatches()
}

func (v *server) notReady(due clock.Instant) history.Fact {
	f := history.Fact{Kind: factkind.NotReadyAgain, Guest: &history.Guest{Since: due}}
	switch {
	case v.State == Quit:
		f.Cause, f.Guest.Error = history.Exited, v.failure
		f.Guest.OutOfRetries = v.outOfRetries()
	case v.State == Down || v.exitedAt > due:
		f.Cause, f.Guest.Error = history.Exited, v.Name+" keeps exiting"
	default:
		f.Guest.Error = cmp.Or(v.failure, "the check of "+v.Name+" has not ended")
	}
	return f
}
