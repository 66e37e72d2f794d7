package runner

import (
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/host/supervisor"
	"github.com/zoobreak/zoobreak/internal/host/trap"
)

// Whatever was ready before the faults must be ready again after them.

// readinessUnchecked is the kind of warning about something that is excused from being ready again.
const readinessUnchecked history.WarningKind = "readiness-unchecked"

// wholeSystem stands for the file's own ready where the number of a server is expected.
const wholeSystem = 0

// confirmReadiness ends the first start. It repeats each ready that is more than a port, because one may succeed only
// once, or only before setup. Such a check can show nothing after the faults.
func (s *starter) confirmReadiness() error {
	if s.policy().Estimates {
		return nil
	}
	for n := 1; n <= s.plan.Servers; n++ {
		role := s.deployedRole(n)
		if role.Containers != nil && !s.containerOf(role, n).Listens() {
			s.standbys[role.Name] = true
		}
		if spec := s.serverSpec(n); spec.Remote && spec.Thorough {
			c := s.checkRemotely(role, n)
			if err := s.finishCheck(c); err != nil {
				return err
			}
			s.noteReadyOnce(n, role.Name, c.failure)
		}
	}
	failure, err := s.checkSystem()
	s.noteReadyOnce(wholeSystem, "", failure)
	return err
}

func (s *starter) noteReadyOnce(n int, role, failure string) {
	s.readyOnce[n] = failure != ""
	if failure != "" && !s.hadFault() {
		s.warn(history.Warning{
			Kind: readinessUnchecked, Subject: role,
			Message: "a readiness check fails when it is repeated without any fault, so it is left out after the faults: " + failure,
			Remedy:  "write a ready that succeeds whenever the server works",
		})
	}
}

// checkSystem makes one attempt of the file's own ready, if it has one.
func (s *starter) checkSystem() (failure string, err error) {
	if e := s.system.ReadyAt; e != nil {
		for _, host := range s.hostsOf(*e) {
			c := s.checkEndpoint(*e, host)
			if err := s.finishCheck(c); err != nil || c.failure != "" {
				return c.failure, err
			}
		}
	}
	if s.system.Ready == nil {
		return "", nil
	}
	c := s.checkCommand("the ready command", s.operatorProgram(s.system.Ready))
	err = s.finishCheck(c)
	return c.failure, err
}

// demandReadiness is called when the faults have ended. If they have kept the system from starting, only a probe can decide.
func (w *world) demandReadiness() {
	system := w.scenario.System
	if system == nil || w.policy().Estimates || w.starter != nil && !w.starter.wasReady && !system.ProbesContainers {
		return
	}
	e := supervisor.Event{Kind: supervisor.Recover}
	for _, span := range w.Log.FaultSpans() {
		if span.Off == nil && len(w.plan.Lasting) > 0 {
			e.Hit = append(e.Hit, w.serversHit(span.On)...)
		}
	}
	if system.HasContainerServers() && w.hadFault() {
		for _, c := range w.ownStarter().containerServers() {
			if !c.HasListened() && !w.serverSpec(c.number).Remote {
				e.Workers = append(e.Workers, c.number)
			}
		}
	}
	w.supervisor.Send(e)
}

// readyTime is how long the servers may take to be ready again.
func (w *world) readyTime() time.Duration {
	allowed := w.scenario.Settle + w.scenario.Backoff
	if w.scenario.DefaultSettle {
		allowed += w.policy().Extension
	}
	return allowed
}

// awaitReadiness runs while the supervisor waits for a server, and returns those that have not recovered.
func (r *commandRuntime) awaitReadiness(due clock.Instant) (stuck []*trap.Guest, err error) {
	w := r.w
	for w.supervisor.Waits(w.Kernel.Now(), due) {
		if err := w.pass(recoveryStep); err != nil || w.Kernel.Stopped() {
			return nil, err
		}
	}
	for _, n := range w.supervisor.Missing(w.Kernel.Now()) {
		if !w.supervisor.MayBeRemoved(n) {
			stuck = append(stuck, r.server(n))
			continue
		}
		spec := w.serverSpec(n)
		w.warn(history.Warning{
			Kind: readinessUnchecked, Subject: spec.Role + " after an action",
			Message: spec.Name + " is not ready again after the faults; that is no finding, because an action may have removed it",
			Remedy:  "if no action removes a member, let the probe check each server",
		})
	}
	return stuck, nil
}

// awaitSystemAgain repeats the file's own ready. It comes last in a run, because such a command may write. It may also
// count the members or need a client, so it is left out if one of these can be missing for a good reason.
func (w *world) awaitSystemAgain() error {
	s := w.starter
	if s == nil || !s.wasReady || w.policy().Estimates || s.system.Ready == nil && s.system.ReadyAt == nil || s.readyOnce[wholeSystem] {
		return nil
	}
	if !w.hadFault() || !w.recovered() || len(w.plan.Lasting) > 0 || w.supervisor.Acted() || len(w.readiness.early) > 0 {
		return nil
	}
	if err := s.repeatSystemCheck(); !errors.Is(err, errStopped) {
		return err
	}
	return nil
}

func (s *starter) repeatSystemCheck() error {
	since := s.Kernel.Now()
	due, late := since.Add(s.readyTime()), false
	record := func(kind history.FactKind, g history.Guest) error {
		s.Log.Fact(history.Fact{Kind: kind, At: s.Kernel.Now(), Guest: &g})
		return nil
	}
	for {
		began := s.Kernel.Now()
		switch failure, err := s.checkSystem(); {
		case err != nil:
			return err
		case failure == "" && late:
			return record(factkind.ReadyLate, history.Guest{Since: due, Patience: s.Kernel.Now().Sub(due)})
		case failure == "":
			return record(factkind.ReadyAgain, history.Guest{})
		case began >= due.Add(s.supervisor.Patience()):
			return record(factkind.NotReadyAgain, history.Guest{Since: due, Error: failure})
		}
		late = began > due
		if err := s.wait(s.policy().RecoverPause.After(began.Sub(since))); err != nil {
			return err
		}
	}
}
