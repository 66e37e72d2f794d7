package deployment

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// Whatever was ready before the faults must be ready again after them.

// wholeSystem stands for the file's own ready where the number of a server is expected.
const wholeSystem = 0

// confirmReadiness ends the first start. It repeats each ready that is more than a port, because one may succeed only
// once, or only before setup. Such a check can show nothing after the faults.
func (s *starter) confirmReadiness() error {
	if s.d.policy().Estimates {
		return nil
	}
	for n := 1; n <= s.d.plan.Servers; n++ {
		role := s.d.deployedRole(n)
		if role.Containers != nil && !s.containerOf(role, n).guest.Listens() {
			s.standbys[role.Name] = true
		}
		if spec := s.d.serverSpec(n); spec.Remote && spec.Thorough {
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
	if failure != "" && !s.d.hadFault() {
		s.d.world.Warn(history.Warning{
			Kind: warnings.ReadinessUnchecked, Subject: role,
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

// DemandReadiness is called when the faults have ended. If they have kept the system from starting, only a probe can decide.
func (d *Deployment) DemandReadiness() {
	system := d.scenario.System
	if system == nil || d.policy().Estimates || d.starter != nil && !d.starter.wasReady && !system.ProbesContainers {
		return
	}
	e := supervisor.Event{Kind: supervisor.Recover}
	for _, span := range d.log.FaultSpans() {
		if span.Off == nil && len(d.plan.Lasting) > 0 {
			e.Hit = append(e.Hit, d.serversHit(span.On)...)
		}
	}
	if system.HasContainerServers() && d.hadFault() {
		for _, c := range d.ownStarter().containerServers() {
			if !c.guest.HasListened() && !d.serverSpec(c.number).Remote {
				e.Workers = append(e.Workers, c.number)
			}
		}
	}
	d.supervisor.Send(e)
}

// readyTime is how long the servers may take to be ready again.
func (d *Deployment) readyTime() time.Duration {
	allowed := d.scenario.Settle + d.scenario.Backoff
	if d.scenario.DefaultSettle {
		allowed += d.policy().Extension
	}
	return allowed
}

// awaitReadiness runs while the supervisor waits for a server, and returns those that have not recovered.
func (d *Deployment) awaitReadiness(due clock.Instant) (stuck []*trap.Guest, err error) {
	if err := d.world.PassWhile(Forever, func() bool { return d.supervisor.Waits(d.now(), due) }); err != nil {
		return nil, err
	}
	for _, n := range d.supervisor.Missing(d.now()) {
		if !d.supervisor.MayBeRemoved(n) {
			stuck = append(stuck, d.server(n))
			continue
		}
		spec := d.serverSpec(n)
		d.world.Warn(history.Warning{
			Kind: warnings.PartlyTested, Subject: spec.Role + " after an action",
			Message: spec.Name + " is not ready again after the faults; that is no finding, because an action may have removed it",
			Remedy:  "if no action removes a member, let the probe check each server",
		})
	}
	return stuck, nil
}

// AwaitSystemAgain repeats the file's own ready. It comes last in a run, because such a command may write. It may also
// count the members or need a client, so it is left out if one of these can be missing for a good reason.
func (d *Deployment) AwaitSystemAgain() error {
	s := d.starter
	if s == nil || !s.wasReady || d.policy().Estimates || s.system.Ready == nil && s.system.ReadyAt == nil || s.readyOnce[wholeSystem] {
		return nil
	}
	if !d.hadFault() || !d.recovered() || len(d.plan.Lasting) > 0 || d.supervisor.Acted() || s.hasClients {
		return nil
	}
	return s.repeatSystemCheck()
}

func (s *starter) repeatSystemCheck() error {
	d := s.d
	due, late, failure := d.now().Add(d.readyTime()), false, ""
	limits := retries{
		pause: d.policy().RecoverPause, pauseFromStart: true,
		exhausted: func(began clock.Instant) bool { return began >= due.Add(d.supervisor.Patience()) },
	}
	ok, err := d.retry(limits, func(time.Duration) (_ attemptResult, err error) {
		began := d.now()
		if failure, err = s.checkSystem(); failure != "" {
			late = began > due
		}
		return succeededIf(failure == ""), err
	})
	kind, detail := factkind.ReadyAgain, history.Guest{}
	switch {
	case err != nil:
		return err
	case !ok:
		kind, detail = factkind.NotReadyAgain, history.Guest{Since: due, Error: failure}
	case late:
		kind, detail = factkind.ReadyLate, history.Guest{Since: due, Patience: d.now().Sub(due)}
	}
	d.log.Fact(history.Fact{Kind: kind, At: d.now(), Guest: &detail})
	return nil
}
