package supervisor

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// watch repeats the check of one server until it passes, and again after each restart. The watches run side by side,
// because one server's check may be what makes another ready.
type watch struct {
	watchedSince clock.Instant
	checkAt      clock.Instant // when the next check is due, or the running one began
	checkLimit   time.Duration
	checking     bool
	redeployed   bool   // the watch follows a graceful restart, and ends when the server is ready
	stale        bool   // the running check is of an incarnation that has ended
	failure      string // why it is not ready; empty if that is not known yet
}

func (s *Supervisor) beginWatch(v *server, first clock.Instant) {
	v.Watched, v.watchedSince, v.Ready = true, s.now, false
	v.checkAt, v.checkLimit = first, s.Policy.CheckLimit
}

func (s *Supervisor) awaitReady(v *server) {
	if v.hasCheck() && !s.recovering {
		v.redeployed = true
		s.beginWatch(v, s.now.Add(s.Policy.FirstCheck))
	}
}

// AwaitsReady reports whether a server has yet to pass its checks after AwaitReady.
func (s *Supervisor) AwaitsReady(server int) bool { return s.server(server).redeployed }

func (s *Supervisor) watchIncarnation(v *server) {
	switch {
	case s.recovering:
		v.missedAt(s.now)
		if v.mustRecover() {
			s.beginWatch(v, s.now.Add(s.Policy.StayUp))
		}
	case s.starting && v.Health && !s.Policy.Estimates:
		s.beginWatch(v, s.now.Add(s.Policy.FirstCheck))
	}
}

func (s *Supervisor) endWatches() {
	for _, v := range s.servers {
		v.Watched = false
		s.endCheck(v)
	}
}

func (s *Supervisor) endCheck(v *server) {
	if v.checking {
		v.checking, v.stale = false, false
		s.emit(Effect{Kind: EndCheck, Task: Watch, Server: v.number})
	}
}

func (v *server) awaitsCheck() bool {
	return v.Watched && v.State == Running && (!v.Ready || v.recheck) && !v.checking
}

// scheduleWatch makes sure that a tick comes when a watch next has something to do.
func (s *Supervisor) scheduleWatch() {
	next, soon := clock.Never, s.now.Add(s.Policy.Poll)
	for _, v := range s.servers {
		if v.checking {
			next = soon
		} else if v.awaitsCheck() {
			next = min(next, max(soon, v.checkAt))
		}
	}
	if next < s.watchAt {
		s.watchAt = next
		s.wake(Watch, next)
	}
}

func (s *Supervisor) tickWatch(results []Result) {
	if s.now >= s.watchAt {
		s.watchAt = clock.Never
	}
	for _, r := range results {
		if v := s.server(r.Server); !v.stale {
			s.endCheck(v)
			s.checked(v, r)
		}
	}
	for _, v := range s.servers {
		if v.stale {
			s.endCheck(v)
		}
	}
	for _, v := range s.servers {
		if s.mayCheck(v) {
			s.beginCheck(v)
		}
	}
}

// mayCheck gives the shared host to the order, and then to the server that has waited longest.
func (s *Supervisor) mayCheck(v *server) bool {
	if !v.awaitsCheck() || s.now < v.checkAt || len(s.order.held) > 0 {
		return false
	}
	return !v.Remote || !s.some(func(other *server) bool {
		return other.Remote && (other.checking || other.awaitsCheck() && other.checkAt < v.checkAt)
	})
}

func (s *Supervisor) beginCheck(v *server) {
	e := Effect{Kind: CheckHealth, Task: Watch, Server: v.number}
	if s.recovering || v.redeployed {
		e.Kind, e.Limit = CheckReady, v.checkLimit
	}
	v.checking, v.checkAt = true, s.now
	s.emit(e)
}

func (s *Supervisor) checked(v *server, r Result) {
	v.Ready, v.failure, v.recheck = r.Failure == "", r.Failure, false
	if r.TimedOut { // it may only be slow
		v.checkLimit *= 2
	}
	switch waited := s.now.Sub(v.watchedSince); {
	case !s.recovering && v.redeployed:
		v.redeployed, v.Watched = !v.Ready, !v.Ready
		v.checkAt = s.now.Add(s.Policy.StartPause.After(waited))
	case !s.recovering:
		s.noteHealth(v)
		v.checkAt = s.now.Add(s.Policy.StartPause.After(waited))
	case v.Ready:
		s.prove(v)
		if v.backAt == clock.Never {
			v.backAt = s.now
			s.observe(v)
		}
		s.record(v, history.Fact{Kind: factkind.ReadyAgain, Guest: &history.Guest{}})
	default:
		v.missedAt(v.checkAt)
		v.checkAt = s.now.Add(s.Policy.RecoverPause.After(waited))
	}
}

// noteHealth follows a check of the first start. These are more frequent than Docker's, so it counts time, and not failures.
func (s *Supervisor) noteHealth(v *server) {
	v.wasHealthy = v.wasHealthy || v.Ready
	limit := v.HealthGrace + time.Duration(v.HealthRetries)*s.now.Sub(v.checkAt)
	if v.HealthRetries > 0 && !v.wasHealthy && v.checkAt.Sub(max(v.StartedAt, s.joinedAt)) > limit {
		v.Unhealthy = true
	}
}

// restartHealthLimits allows for checks that need a server which has only now started. Compose might have started it earlier.
func (s *Supervisor) restartHealthLimits() {
	s.joinedAt = s.now
	for _, v := range s.servers {
		v.Unhealthy = false
	}
}

func (s *Supervisor) prove(v *server) {
	if v.Thorough && v.provenAt == 0 {
		v.provenAt = s.now
	}
}

func (s *Supervisor) record(v *server, f history.Fact) {
	f.At, f.Server, f.Client = s.now, v.number, history.ServerAsClient(v.number)
	s.emit(Effect{Kind: Record, Server: v.number, Fact: &f})
}
