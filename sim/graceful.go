package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// Restartable is a guest that can be restarted gracefully.
type Restartable interface {
	// Terminate sends the stop signal, and reports whether the program runs. Ended is then called once, when it has exited or has
	// been killed. After an exit, the caller must see to Kill and to the next start.
	Terminate(ended func(killed bool)) bool
	// GracePeriod is how long it may take to exit.
	GracePeriod() time.Duration
	// OutlastsGrace is called just before it is killed for that reason.
	OutlastsGrace(period time.Duration)
	// ReportHang records that it still runs, and returns how long it needs to print its stacks. RecordStacks must follow.
	ReportHang(since clock.Instant) time.Duration
	RecordStacks()
	// SelectVersion decides what its later incarnations run.
	SelectVersion(previous bool)
	// IsUpgraded reports whether it runs its own version, in a run that has started on the previous one.
	IsUpgraded() bool
}

const (
	// HangTime is how long a process gets after its grace period in a restart that lasts until its exit.
	HangTime = 2 * time.Minute
	// readyPatience is how long a deploy waits for a process to be ready. That may need a process that a fault keeps away.
	readyPatience = 30 * time.Second
	readyPoll     = 100 * time.Millisecond
	// quickStart is less than any pause between two steps. A client that dials within it holds up no deploy.
	quickStart = 200 * time.Millisecond
)

// AddRestartable lets graceful restarts reach the guest that has a number in the history. It must be lodged too.
func (w *World) AddRestartable(process int, r Restartable) {
	if w.restartable == nil {
		w.restartable = map[int]Restartable{}
	}
	w.restartable[process] = r
}

func (w *World) isUpgraded(host fault.End) bool {
	r := w.restartable[processOf(host)]
	return r != nil && r.IsUpgraded()
}

// stopGracefully begins a step. A deploy is no failure, so it reaches spared processes too. One that is down only gets its version.
func (w *World) stopGracefully(s *step) {
	c, entry := s.clause, w.ledger[s.index]
	on := w.ends(fault.End{Kind: c.Who.Kind, Index: c.Who.Index})
	s.program = w.restartable[s.process()]
	if s.program == nil || len(on) == 0 {
		return
	}
	s.target, s.state = on[0], stopping
	if c.Kind != fault.Graceful {
		s.program.SelectVersion(c.Kind == fault.Rollback)
	}
	runs := w.terminate(s)
	if !runs && (c.Kind == fault.Graceful || !s.lodger().killed) {
		return
	}
	entry.Fired++
	entry.Mattered++
	w.began(order{Clause: c, on: on})
	if !runs {
		w.ended(c)
		return
	}
	w.awaitStop(s)
}

// terminate sends the stop signal, and reports whether the step's process runs.
func (w *World) terminate(s *step) bool {
	return s.program.Terminate(func(killed bool) {
		w.later(w.Kernel.Now(), func() { w.startAgain(s, history.Terminated, killed) })
	})
}

// awaitStop gives a process that has got its signal the grace period.
func (w *World) awaitStop(s *step) {
	c := s.clause
	w.deploy.restarting = append(w.deploy.restarting, s)
	since, grace := w.Kernel.Now(), s.program.GracePeriod()
	grace = min(grace, cmp.Or(time.Duration(c.AtMost), grace))
	w.whileStopping(s, grace, func() {
		if c.UntilExit {
			w.awaitExit(s, since)
			return
		}
		w.ledger[s.index].Overdue = true
		s.program.OutlastsGrace(grace)
		w.startAgain(s, history.Killed, false)
	})
}

func (s *step) lodger() *lodger { return s.target.tenant.(*lodger) }

// whileStopping calls f after a time, unless the step's process has ended by then.
func (w *World) whileStopping(s *step, after time.Duration, f func()) {
	w.later(w.Kernel.Now().Add(after), func() {
		if s.state == stopping {
			f()
		}
	})
}

// awaitExit takes away all that a correct program may wait for: the other faults, and its clients.
func (w *World) awaitExit(s *step, since clock.Instant) {
	w.EndFaults()
	w.Net.Refuse(s.target.Host, &w.ledger[s.index].Mattered)
	w.Net.ResetAccepted(s.target.Host)
	s.refuses = true
	w.whileStopping(s, HangTime, func() {
		w.whileStopping(s, s.program.ReportHang(since), func() {
			s.program.RecordStacks()
			w.startAgain(s, history.Killed, false)
		})
	})
}

// startAgain ends the incarnation and starts the next, unless a surge has. If another fault has killed the process, that one starts it.
func (w *World) startAgain(s *step, how history.Cause, killedByFault bool) {
	if s.state != stopping {
		return
	}
	s.state = starting
	if s.refuses {
		w.Net.Unrefuse(s.target.Host, &w.ledger[s.index].Mattered)
	}
	if !killedByFault {
		s.lodger().stop(how, s.target.Host.Kill)
	}
	if s.successor != nil {
		w.retire(s.lodger())
	}
	if killedByFault || s.successor != nil {
		w.endStep(s)
		return
	}
	w.later(w.Kernel.Now().Add(time.Duration(s.clause.For)), func() {
		s.factsBefore = len(w.Log.Facts)
		s.lodger().Start()
		s.lodger().notify(supervisor.AwaitReady)
		until := w.Kernel.Now().Add(readyPatience)
		w.awaitReady(s, until)
		if s.target.serverID == 0 {
			w.later(w.Kernel.Now().Add(quickStart), func() { w.holdForSlowStart(s, until) })
		}
	})
}

func (w *World) awaitReady(s *step, until clock.Instant) {
	if server, now := s.target.serverID, w.Kernel.Now(); server > 0 && w.supervisor.AwaitsReady(server) && now < until {
		w.later(now.Add(readyPoll), func() { w.awaitReady(s, until) })
		return
	}
	w.endStep(s)
}

// holdForSlowStart makes the later steps wait for a client, which has no check of its readiness, until it dials again.
func (w *World) holdForSlowStart(s *step, until clock.Instant) {
	isStarting := w.Kernel.Now() < until && w.hasYetToDial(s, s.process())
	switch isHeld := slices.Contains(w.deploy.restarting, s); {
	case isStarting && !isHeld:
		w.deploy.restarting = append(w.deploy.restarting, s)
	case !isStarting && isHeld:
		w.releaseStep(s)
	}
	if isStarting {
		w.later(w.Kernel.Now().Add(readyPoll), func() { w.holdForSlowStart(s, until) })
	}
}

// hasYetToDial reports whether the step's process has dialed before the step, and the one that the step has started has not.
func (w *World) hasYetToDial(s *step, started int) bool {
	hasDialed := func(facts []history.Fact, process int) bool {
		return slices.ContainsFunc(facts, func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client == process })
	}
	return !hasDialed(w.Log.Facts[s.factsBefore:], started) && hasDialed(w.Log.Facts[:s.factsBefore], s.process())
}

func (w *World) endStep(s *step) {
	w.ended(s.clause)
	w.releaseStep(s)
}

// releaseStep lets the steps begin that have waited for one.
func (w *World) releaseStep(s *step) {
	d := &w.deploy
	d.restarting, d.calmAt = slices.DeleteFunc(d.restarting, func(other *step) bool { return other == s }), w.Kernel.Now()
	w.advanceDeploy()
}
