package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// restartOrder starts the servers that get their power back together in the order of depends_on, as an init system or
// Compose does. A server that is killed or exits is restarted whatever the others do.
type restartOrder struct {
	*starter
	actor    kernel.Actor
	held     []*rebooted // these have power, and have not started
	starting []*rebooted // these have started, and are not known to be ready; empty unless a server is held
	check    *readyCheck // the one that runs, if any
	polling  bool
}

// readyCheck is one attempt to see whether a server is ready.
type readyCheck struct {
	server *rebooted
	result func() (ended, ready bool)
	close  func()
}

// rebooted is a server whose power has returned.
type rebooted struct {
	role    deploy.Role
	number  int
	machine *sim.GuestServer
	// due is when a held server starts at the latest, and when one that has started is checked next.
	due     clock.Instant
	started clock.Instant
}

// nextCheck returns when a server that has just failed its check gets the next. Each check starts processes, and one that
// has failed for long may never succeed, so those become rarer.
func (r *rebooted) nextCheck(now clock.Instant) clock.Instant {
	const long = 5 * time.Second
	if waited := now.Sub(r.started); waited >= long {
		return now.Add(waited / 4)
	}
	return now.Add(WarmUp)
}

// orderRestarts is called when the system is ready. A quarter of the plans keep no order, since nothing enforces one
// between real machines.
func (s *starter) orderRestarts() {
	if s.plan.Rules.UnorderedRestarts || len(s.system.Dependencies()) == 0 {
		return
	}
	o := &restartOrder{starter: s}
	o.actor = s.Kernel.Register("restart order", o) // in every plan, because plans share the start-up that this is part of
	if s.plan.Key.Of("restart order").Chance(1, 4) {
		return
	}
	for _, role := range s.system.Roles {
		for _, n := range s.system.Numbers(role) {
			if role.Server && !role.Dependency && !role.UnderTest && n <= s.plan.Servers {
				machine := s.guestServers[n-1-len(s.Servers())].machine
				machine.HoldAfterPowerLoss(func() { o.hold(&rebooted{role: role, number: n, machine: machine}) })
			}
		}
	}
}

// hold takes a server whose power has returned. It is looked at in an event of its own, when the others have theirs too.
func (o *restartOrder) hold(server *rebooted) {
	same := func(other *rebooted) bool { return other.number == server.number }
	// A ready command need not succeed again after a failover, and waiting must leave the system time to recover.
	server.due = o.Kernel.Now().Add(o.scenario.Settle / 3)
	o.held, o.starting = append(slices.DeleteFunc(o.held, same), server), slices.DeleteFunc(o.starting, same)
	o.pollIn(0)
}

func (o *restartOrder) pollIn(d time.Duration) {
	if !o.polling {
		o.polling = true
		o.Kernel.At(o.Kernel.Now().Add(d), o.actor, 0, 0)
	}
}

// Fire implements kernel.Handler.
func (o *restartOrder) Fire(int32, uint64) {
	o.polling = false
	o.checkReadiness()
	for _, server := range slices.Clone(o.held) {
		if !slices.ContainsFunc(slices.Concat(o.held, o.starting), server.dependsOn) || o.Kernel.Now() >= server.due {
			o.release(server)
		}
	}
	if len(o.held) > 0 {
		o.pollIn(stepPoll)
		return
	}
	if o.check != nil {
		o.check.close()
	}
	o.starting, o.check = nil, nil
}

// Describe implements kernel.Describer.
func (o *restartOrder) Describe(int32, uint64) string {
	return "servers start after a power loss, if what they depend on is ready"
}

func (r *rebooted) dependsOn(other *rebooted) bool {
	return slices.Contains(r.role.DependsOn, other.role.Name)
}

func (o *restartOrder) release(server *rebooted) {
	server.started, server.due = o.Kernel.Now(), o.Kernel.Now().Add(WarmUp)
	o.held, o.starting = without(o.held, server), append(o.starting, server)
	server.machine.Release()
}

// checkReadiness takes the result of the check that has ended, and begins that of the next server which another waits for.
func (o *restartOrder) checkReadiness() {
	if c := o.check; c != nil {
		ended, ready := c.result()
		if !ended {
			return
		}
		c.close()
		o.check, c.server.due = nil, c.server.nextCheck(o.Kernel.Now())
		if ready {
			o.starting = without(o.starting, c.server)
		}
	}
	for _, server := range slices.Clone(o.starting) {
		awaited := slices.ContainsFunc(o.held, func(held *rebooted) bool { return held.dependsOn(server) })
		if !awaited || o.Kernel.Now() < server.due {
			continue
		}
		o.check = o.beginCheck(server)
		if o.check != nil {
			return
		}
		o.starting = without(o.starting, server)
	}
}

// beginCheck runs the role's ready command, or connects to its endpoint. It returns nil if neither is about this server.
func (o *restartOrder) beginCheck(server *rebooted) *readyCheck {
	role, instance := server.role, o.scenario.Servers[server.number-1].Instance
	if e := role.ReadyAt; e != nil && e.Role == role.Name && (e.Instance == 0 || e.Instance == instance) {
		a := &attempt{host: o.checker, request: httpRequest(*e, o.processName(role.Name, instance))}
		o.checker.Run(a)
		a.conn = o.checker.Dial(net.MakeAddr(sim.ServerHost(server.number), net.Port(e.Port)))
		return &readyCheck{server, func() (bool, bool) { return a.ended, a.failure == "" }, func() { o.checker.Close(a.conn) }}
	}
	if role.Ready == nil {
		return o.beginContainerCheck(server)
	}
	_, _, command := o.process(role, server.number, role.Ready)
	step := o.operator.RunStep(onOperator(command))
	kill := func() {
		if step.Exit == nil {
			o.operator.KillStep()
		}
	}
	return &readyCheck{server, func() (bool, bool) { return step.Exit != nil, step.Succeeded() }, kill}
}

func without(servers []*rebooted, one *rebooted) []*rebooted {
	return slices.DeleteFunc(servers, func(s *rebooted) bool { return s == one })
}
