package deployment

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

func (d *Deployment) addSupervisor() {
	policy := supervisor.NewPolicy(d.scenario.Settle, d.plan.Rules.RecoveryIsEstimated)
	policy.KeepsLocks = d.plan.Rules.BlankPIDFilesStay || d.scenario.AllChecks
	policy.Strict = d.scenario.AllChecks || d.scenario.System != nil && d.scenario.System.ExpectsCrash
	if d.plan.Rules.AwaitsDeadRoles {
		policy.Hopeless = policy.Overtime
	}
	if d.plan.Clients > 0 { // they have been stopped by then, and a worker may be healthy only while it gets work
		policy.Recheck = 0
	}
	var specs []supervisor.Spec
	for n := 1; n <= d.plan.Servers && len(d.scenario.Kinds) > 0; n++ {
		specs = append(specs, d.serverSpec(n))
	}
	d.supervisor = &supervisor.Driver{Supervisor: supervisor.New(policy, specs...), Now: d.sim.Kernel.Now, Checks: d.execute}
}

func (d *Deployment) policy() *supervisor.Policy { return &d.supervisor.Policy }

// notify sends the supervisor an event that has no details. Server is 0 for one of the whole run.
func (d *Deployment) notify(kind supervisor.EventKind, server int) {
	d.supervisor.Send(supervisor.Event{Kind: kind, Server: server})
}

// deployedRole returns the role of a server in the scenario's file, or the zero Role.
func (d *Deployment) deployedRole(server int) deploy.Role {
	if system := d.scenario.System; system != nil {
		for _, r := range system.Roles {
			if r.Server && slices.Contains(system.Numbers(r), d.originOf(server)) {
				return r
			}
		}
	}
	return deploy.Role{}
}

// originOf returns the server of the plan whose place a server has.
func (d *Deployment) originOf(server int) int {
	return -d.scenario.OriginOf(history.ServerAsClient(server))
}

// instanceOf returns which place in its role a server has, from 1.
func (d *Deployment) instanceOf(server int) int {
	return d.scenario.Servers[d.originOf(server)-1].Instance
}

func (d *Deployment) serverSpec(n int) supervisor.Spec {
	process, role, system := d.scenario.Servers[n-1], d.deployedRole(n), d.scenario.System
	spec := supervisor.Spec{Role: process.Name}
	if role.Name == "" {
		return spec
	}
	spec.Name = d.processName(role.Name, process.Instance)
	for _, other := range system.Dependencies()[d.originOf(n)] {
		spec.DependsOn = append(spec.DependsOn, cmp.Or(-d.current[history.ServerAsClient(other)], other))
	}
	spec.NeedsClient = slices.ContainsFunc(system.Roles, func(r deploy.Role) bool {
		return !r.Server && r.Task == nil && slices.Contains(role.DependsOn, r.Name)
	})
	if c := role.Containers.Of(d.instanceOf(n)); c != nil {
		spec.Container, spec.Health, spec.MayFinish = true, c.Health != nil, d.mayFinish(c)
		spec.OnFailure, spec.Always = c.Retries, c.Repeats
		d.limitRetries(&spec, c)
	}
	e := ownEndpoint(role, d.instanceOf(n))
	spec.Remote = role.Ready != nil || e != nil
	spec.Thorough = role.Ready != nil || e != nil && e.URL != nil || spec.Health
	return spec
}

// limitRetries says when Docker gives up on a container.
func (d *Deployment) limitRetries(spec *supervisor.Spec, c *container.Spec) {
	if d.plan.Rules.LaxCallsAndCompose {
		return
	}
	spec.StaysDown, spec.MaxRetries = c.HasPolicy && !c.Repeats, c.MaxRetries
	if h := c.Health; h != nil {
		spec.HealthGrace, spec.HealthRetries = h.StartPeriod+time.Duration(h.Retries)*h.Interval, h.Retries
	}
}

// mayFinish reports whether a container may be a job.
func (d *Deployment) mayFinish(c *container.Spec) bool {
	return c.MayFinish && (c.Health == nil || !d.plan.Rules.RecoveryIsEstimated)
}

func (d *Deployment) execute(e supervisor.Effect) {
	switch e.Kind {
	case supervisor.Wake:
		d.sim.Kernel.At(e.At, d.task(e.Task).actor, 0, 0)
	case supervisor.TickNow:
		d.task(e.Task).Fire(0, 0)
	case supervisor.CheckReady:
		d.task(e.Task).checks[e.Server-1] = d.ownStarter().checkServer(e.Server, e.Task, e.Limit)
	case supervisor.CheckHealth:
		s := d.ownStarter()
		d.task(e.Task).checks[e.Server-1] = s.checkHealth(s.containerOf(d.deployedRole(e.Server), e.Server))
	case supervisor.EndCheck:
		d.task(e.Task).checks[e.Server-1].end()
	case supervisor.BeginAttempt:
		d.containerProbe.beginAttempt()
	case supervisor.EndAttempt:
		d.containerProbe.endAttempt(e.Failure)
	case supervisor.Record:
		d.log.Fact(*e.Fact)
	}
}

// supervisedTask is the timer and the checks of one task of the supervisor.
type supervisedTask struct {
	d      *Deployment
	task   supervisor.Task
	actor  kernel.Actor
	checks []*readyCheck // the latest of each server, or nil
}

var taskTexts = [supervisor.Tasks]struct{ actor, event string }{
	supervisor.Order: {"restart order", "servers start after a power loss, if what they depend on is ready"},
	supervisor.Watch: {"readiness", "the servers that are not ready are checked"},
	supervisor.Probe: {"container probe", "the containers are checked"},
}

// task registers an actor at its first call for a task. The order of actors is part of the digest.
func (d *Deployment) task(task supervisor.Task) *supervisedTask {
	if d.tasks[task] == nil {
		t := &supervisedTask{d: d, task: task, checks: make([]*readyCheck, d.plan.Servers+len(d.scenario.Successors))}
		t.actor = d.sim.Kernel.Register(taskTexts[task].actor, t)
		d.tasks[task] = t
	}
	return d.tasks[task]
}

// Fire implements kernel.Handler.
func (t *supervisedTask) Fire(int32, uint64) {
	tick := supervisor.Event{Kind: supervisor.Tick, Task: t.task}
	for i, c := range t.checks {
		if c != nil && !c.over && c.poll(t.d.now()) {
			tick.Results = append(tick.Results, supervisor.Result{Server: i + 1, Failure: c.failure, TimedOut: c.timedOut})
		}
	}
	t.d.supervisor.Send(tick)
}

// Describe implements kernel.Describer.
func (t *supervisedTask) Describe(int32, uint64) string { return taskTexts[t.task].event }

// orderRestarts is called when the system is ready. A quarter of the plans keep no order, since nothing enforces one
// between real machines.
func (s *starter) orderRestarts() {
	if s.d.plan.Rules.UnorderedRestarts || len(s.system.Dependencies()) == 0 {
		return
	}
	s.d.task(supervisor.Order) // in every plan, because plans share the start-up that this is part of
	if s.d.plan.Key.Of("restart order").Chance(1, 4) {
		return
	}
	for i, server := range s.d.scenario.Servers {
		n := i + 1
		if role := s.d.deployedRole(n); server.Kind != nil && !role.Dependency && !role.UnderTest {
			s.d.world.HoldAfterPowerLoss(n, func() { s.d.notify(supervisor.PowerReturned, n) })
		}
	}
}
