package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/host/container"
	"github.com/zoobreak/zoobreak/internal/host/supervisor"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// supervision connects the run's supervisor to its real processes.
type supervision struct {
	*supervisor.Driver
	tasks [supervisor.Tasks]*supervisedTask // each is added when it is first needed
}

func (w *world) addSupervisor() {
	policy := supervisor.NewPolicy(w.scenario.Settle, w.plan.Rules.RecoveryIsEstimated)
	policy.KeepsLocks = w.plan.Rules.BlankPIDFilesStay || w.scenario.AllChecks
	policy.Strict = w.scenario.AllChecks || w.scenario.System != nil && w.scenario.System.ExpectsCrash
	if w.plan.Rules.AwaitsDeadRoles {
		policy.Hopeless = policy.Overtime
	}
	if w.plan.Clients > 0 { // they have been stopped by then, and a worker may be healthy only while it gets work
		policy.Recheck = 0
	}
	var specs []supervisor.Spec
	for n := 1; n <= w.plan.Servers && len(w.scenario.Kinds) > 0; n++ {
		specs = append(specs, w.serverSpec(n))
	}
	w.supervisor.Driver = &supervisor.Driver{Supervisor: supervisor.New(policy, specs...), Now: w.Kernel.Now, Checks: w.execute}
}

func (w *world) policy() *supervisor.Policy { return &w.supervisor.Policy }

// notify sends the supervisor an event that has no details. Server is 0 for one of the whole run.
func (w *world) notify(kind supervisor.EventKind, server int) {
	w.supervisor.Send(supervisor.Event{Kind: kind, Server: server})
}

// deployedRole returns the role of a server in the scenario's file, or the zero Role.
func (w *world) deployedRole(server int) deploy.Role {
	if system := w.scenario.System; system != nil {
		for _, r := range system.Roles {
			if r.Server && slices.Contains(system.Numbers(r), server) {
				return r
			}
		}
	}
	return deploy.Role{}
}

func (w *world) serverSpec(n int) supervisor.Spec {
	process, role, system := w.scenario.Servers[n-1], w.deployedRole(n), w.scenario.System
	spec := supervisor.Spec{Role: process.Name}
	if role.Name == "" {
		return spec
	}
	spec.Name, spec.DependsOn = w.processName(role.Name, process.Instance), system.Dependencies()[n]
	spec.NeedsClient = slices.ContainsFunc(system.Roles, func(r deploy.Role) bool {
		return !r.Server && r.Task == nil && slices.Contains(role.DependsOn, r.Name)
	})
	if c := role.Containers.Of(process.Instance); c != nil {
		spec.Container, spec.Health, spec.MayFinish = true, c.Health != nil, w.mayFinish(c)
		spec.OnFailure, spec.Always = c.Retries, c.Repeats
	}
	e := ownEndpoint(role, process.Instance)
	spec.Remote = role.Ready != nil || e != nil
	spec.Thorough = role.Ready != nil || e != nil && e.URL != nil || spec.Health
	return spec
}

// mayFinish reports whether a container may be a job.
func (w *world) mayFinish(c *container.Spec) bool {
	return c.MayFinish && (c.Health == nil || !w.plan.Rules.RecoveryIsEstimated)
}

func (w *world) execute(e supervisor.Effect) {
	switch e.Kind {
	case supervisor.Wake:
		w.Kernel.At(e.At, w.task(e.Task).actor, 0, 0)
	case supervisor.TickNow:
		w.task(e.Task).Fire(0, 0)
	case supervisor.CheckReady:
		w.task(e.Task).checks[e.Server-1] = w.ownStarter().checkServer(e.Server, e.Task, e.Limit)
	case supervisor.CheckHealth:
		s := w.ownStarter()
		w.task(e.Task).checks[e.Server-1] = s.checkHealth(s.containerOf(w.deployedRole(e.Server), e.Server))
	case supervisor.EndCheck:
		w.task(e.Task).checks[e.Server-1].end()
	case supervisor.BeginAttempt:
		w.commands().containerProbe.beginAttempt()
	case supervisor.EndAttempt:
		w.commands().containerProbe.endAttempt(e.Failure)
	case supervisor.Record:
		w.Log.Fact(*e.Fact)
	}
}

// supervisedTask is the timer and the checks of one task of the supervisor.
type supervisedTask struct {
	w      *world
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
func (w *world) task(task supervisor.Task) *supervisedTask {
	if w.supervisor.tasks[task] == nil {
		t := &supervisedTask{w: w, task: task, checks: make([]*readyCheck, w.plan.Servers)}
		t.actor = w.Kernel.Register(taskTexts[task].actor, t)
		w.supervisor.tasks[task] = t
	}
	return w.supervisor.tasks[task]
}

// Fire implements kernel.Handler.
func (t *supervisedTask) Fire(int32, uint64) {
	tick := supervisor.Event{Kind: supervisor.Tick, Task: t.task}
	for i, c := range t.checks {
		if c != nil && !c.over && c.poll(t.w.Kernel.Now()) {
			tick.Results = append(tick.Results, supervisor.Result{Server: i + 1, Failure: c.failure, TimedOut: c.timedOut})
		}
	}
	t.w.supervisor.Send(tick)
}

// Describe implements kernel.Describer.
func (t *supervisedTask) Describe(int32, uint64) string { return taskTexts[t.task].event }

// orderRestarts is called when the system is ready. A quarter of the plans keep no order, since nothing enforces one
// between real machines.
func (s *starter) orderRestarts() {
	if s.plan.Rules.UnorderedRestarts || len(s.system.Dependencies()) == 0 {
		return
	}
	s.task(supervisor.Order) // in every plan, because plans share the start-up that this is part of
	if s.plan.Key.Of("restart order").Chance(1, 4) {
		return
	}
	for i, g := range s.guestServers {
		n := len(s.Servers()) + i + 1
		if role := s.deployedRole(n); !role.Dependency && !role.UnderTest {
			g.machine.HoldAfterPowerLoss(func() { s.notify(supervisor.PowerReturned, n) })
		}
	}
}
