package sim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// A surge is a step of a deploy that starts the next instance on a new host, and stops the old one when that is ready.
// The new instance has a number of its own in the history, because both can hold sessions and locks at once.

// Successor is the instance that a surge starts. It is lodged and restartable.
type Successor interface {
	// Number is the one in the history.
	Number() int
	// IsInitializing reports whether the init command of its role still runs.
	IsInitializing() bool
	// MayStart is called once, and reports whether that command has succeeded.
	MayStart() bool
	// TakeOver gives it the names of the instance that it replaces.
	TakeOver()
}

// beginSurge takes a step from queued to overlapping, and back once both instances have run for its time. If the old one
// is down, or the new one cannot start, the step becomes an ordinary restart.
func (w *World) beginSurge(s *step) {
	on := w.ends(fault.End{Kind: s.clause.Who.Kind, Index: s.clause.Who.Index})
	s.program = w.restartable[s.process()]
	if s.program == nil || len(on) == 0 || !on[0].tenant.Running() || !w.listens(s.clause, w.Kernel.Now()) {
		s.clause.Surge = false
		return
	}
	s.target, s.state = on[0], overlapping
	previous := s.clause.Kind == fault.Rollback || s.clause.Kind == fault.Graceful && !s.program.IsUpgraded()
	next := w.AddSuccessor(s.origin, previous)
	w.while(next.IsInitializing, func() {
		if next.MayStart() {
			w.startSuccessor(s, next)
			return
		}
		s.clause.Surge, s.state = false, queued
		w.advanceDeploy()
	})
}

// while calls then in an event of its own, when a condition has ceased to hold or readyPatience is over.
func (w *World) while(holds func() bool, then func()) {
	until := w.Kernel.Now().Add(readyPatience)
	var poll func()
	poll = func() {
		if now := w.Kernel.Now(); now < until && holds() {
			w.later(now.Add(readyPoll), poll)
		} else {
			then()
		}
	}
	w.later(w.Kernel.Now(), poll)
}

func (w *World) startSuccessor(s *step, next Successor) {
	entry, number := w.ledger[s.index], next.Number()
	entry.Fired++
	entry.Mattered++
	w.began(order{Clause: s.clause, on: []target{s.target}})
	s.successor, s.factsBefore = next, len(w.Log.Facts)
	w.changeRole(s.process(), func(members []int, _ int) []int { return append(members, max(number, -number)) })

	l := w.machineOf(number).tenant.(*lodger)
	l.killed = true // only such a one starts
	l.Start()
	l.notify(supervisor.AwaitReady)
	isStarting := func() bool { return number < 0 && w.supervisor.AwaitsReady(-number) || w.hasYetToDial(s, number) }
	w.while(isStarting, func() {
		w.later(w.Kernel.Now().Add(time.Duration(s.clause.For)), func() {
			s.state = queued
			w.advanceDeploy()
		})
	})
}

// handOver gives the successor the place of the step's process, and stops that one for good.
func (w *World) handOver(s *step) {
	old, next := s.process(), s.successor.Number()
	if w.deploy.current == nil {
		w.deploy.current = map[int]int{}
	}
	w.deploy.current[s.origin] = next
	for _, later := range w.deploy.steps {
		if later.origin == s.origin {
			later.clause.Who = w.currentOf(later.clause.Who, s.origin)
		}
	}
	w.changeRole(old, func(members []int, at int) []int { return slices.Delete(members, at, at+1) })
	if old < 0 {
		w.supervisor.Send(supervisor.Event{Kind: supervisor.HandedOver, Server: -old, Peer: -next})
	}
	s.successor.TakeOver()
	s.state, s.lodger().isReplaced = stopping, true
	if w.terminate(s) {
		w.awaitStop(s)
		return
	}
	w.retire(s.lodger())
	w.ended(s.clause)
	w.deploy.calmAt = w.Kernel.Now()
}

func (w *World) retire(l *lodger) {
	w.fact(l.machine.serverID, history.Fact{Kind: factkind.Retired, Client: w.processOn(l.machine)})
}

// changeRole replaces the members of the role of a process. At is the place of that process among them.
func (w *World) changeRole(process int, change func(members []int, at int) []int) {
	w.cfg.Roles = slices.Clone(w.cfg.Roles) // they belong to the plan
	for i := range w.cfg.Roles {
		members, number := &w.cfg.Roles[i].Clients, process
		if process < 0 {
			members, number = &w.cfg.Roles[i].Servers, -process
		}
		if at := slices.Index(*members, number); at >= 0 {
			*members = change(slices.Clone(*members), at)
		}
	}
}

// machineOf is the inverse of processOn.
func (w *World) machineOf(process int) *Machine {
	if process < 0 {
		return w.serverHosts[-process-1]
	}
	return w.clients[process-1]
}

// currentOf returns a selector of the same kind for the instance that has the place of a process of the plan.
func (w *World) currentOf(who fault.Who, origin int) fault.Who {
	switch current, isReplaced := w.deploy.current[origin]; {
	case isReplaced && who.Kind == fault.Server(1).Kind:
		return fault.Server(-current)
	case isReplaced && who.Kind == fault.Client(1).Kind:
		return fault.Client(current)
	}
	return who
}

// onCurrent returns the clause with the instances that have replaced the processes which it names.
func (w *World) onCurrent(c fault.Clause) fault.Clause {
	if w.deploy.current == nil {
		return c
	}
	for _, who := range []*fault.Who{&c.Who, &c.Of} {
		*who = w.currentOf(*who, who.Process())
	}
	for _, end := range []*fault.End{&c.Who.Link.A, &c.Who.Link.B} {
		who := fault.Who{Kind: end.Kind, Index: end.Index}
		end.Index = w.currentOf(who, who.Process()).Index
	}
	return c
}
