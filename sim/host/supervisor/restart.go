package supervisor

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// restarts is what decides when a server that has exited starts again.
type restarts struct {
	used           int
	retried        int // by its restart policy
	restartPending bool
	lastDelay      time.Duration // before the last restart
	lastAt         clock.Instant // the end of that delay, once it has begun

	free      bool          // its latest exit uses up no restart
	loopSince clock.Instant // the first of a series of such exits, or 0
	freeAt    clock.Instant // when the restart for that exit is due
}

func (v *server) outOfRetries() bool { return v.MaxRetries > 0 && v.retried > v.MaxRetries }

func (s *Supervisor) scheduleRestart(v *server) {
	if v.free {
		s.scheduleFreeRestart(v)
		return
	}
	p := &s.Policy
	v.GivenUp = v.used >= p.Restarts || !s.faultsOver && v.used >= p.Restarts-p.LateRestarts
	if v.GivenUp {
		return
	}
	v.used++
	delay := p.RestartDelay
	if v.used == p.Restarts {
		delay, v.lastAt = max(delay, v.lastDelay), s.now.Add(v.lastDelay)
	}
	v.restartPending = true
	s.emit(Effect{Kind: ScheduleRestart, Server: v.number, At: s.now.Add(delay)})
}

// scheduleFreeRestart never gives up: the server may work as soon as another one does, however long that takes.
func (s *Supervisor) scheduleFreeRestart(v *server) {
	delay := s.Policy.OutageDelay
	if s.faultsOver || s.starting {
		delay = s.Policy.RecoverDelay
	}
	if v.loopSince == 0 {
		v.loopSince = s.now
	}
	v.GivenUp, v.restartPending, v.freeAt = false, true, s.now.Add(delay.After(s.now.Sub(v.loopSince)))
	s.emit(Effect{Kind: ScheduleRestart, Server: v.number, At: v.freeAt})
}

// restart ignores the timer of an earlier exit, which still fires if a fault has started the server since.
func (s *Supervisor) restart(v *server) {
	due := v.lastAt
	if v.free {
		due = v.freeAt
	}
	if v.restartPending && s.now >= due {
		s.emit(Effect{Kind: Restart, Server: v.number})
	}
}

// resumeRestarts also ends each back-off, so that the settle time is not spent on a delay of the supervisor's own.
func (s *Supervisor) resumeRestarts(lastDelay time.Duration) {
	for _, v := range s.servers {
		v.lastDelay, v.loopSince = lastDelay, 0
		if v.State == Down && (v.GivenUp || v.free && v.restartPending) {
			s.scheduleRestart(v)
		}
	}
}

func (s *Supervisor) forgetRestarts() {
	for _, v := range s.servers {
		if !v.GivenUp {
			v.used, v.loopSince = 0, 0
		}
	}
}
