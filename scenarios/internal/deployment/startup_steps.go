package deployment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// setupHost is the machine of the commands that set a system up and check that it is ready. No fault selects it.
const setupHost = "10.0.2.2"

// starter brings a system up, one step after the other.
type starter struct {
	d        *Deployment
	system   *deploy.System
	latest   clock.Instant         // when the system must be ready
	deadline clock.Instant         // of the current step; not after latest
	operator *trap.Guest           // on setupHost
	checker  *simnet.Host          // checkerHost, once an endpoint is checked
	tasks    map[string]*trap.Step // by role

	wasReady   bool                  // the first start has succeeded
	hasClients bool                  // some clients have started before the system was ready
	lastHealth map[string]*trap.Step // the health check that ended last, by the name of its container
	readyOnce  map[int]bool          // the servers whose ready cannot be repeated, and perhaps wholeSystem
	standbys   map[string]bool       // the roles in which some container had no port when the system was ready
	unfinished []string              // the services that might have been jobs, but have kept running
}

// BringUp runs until the system is ready.
func (d *Deployment) BringUp() error {
	s := d.ownStarter()
	d.notify(supervisor.StartBegan, 0)
	err := s.run()
	d.notify(supervisor.StartEnded, 0)
	var setup *history.SetupError
	switch {
	case errors.As(err, &setup) && d.hadFault(): // then it is the probe's to report, after the faults
		s.startRemaining()
		return d.world.Pass(0)
	case err == nil:
		s.wasReady = true
		d.sim.ForgetRestarts()
		s.orderRestarts()
	}
	return err
}

// StartServers starts the servers that BringUp has left for later.
func (d *Deployment) StartServers() { d.ownStarter().startRemaining() }

// ownStarter returns the world's starter. Its time begins with the first call.
func (d *Deployment) ownStarter() *starter {
	if system := d.scenario.System; d.starter == nil {
		latest := d.now().Add(cmp.Or(system.Timeout, d.policy().Start))
		d.starter = &starter{
			d: d, system: system, latest: latest, deadline: latest, operator: d.addSetupHost(), tasks: map[string]*trap.Step{},
			lastHealth: map[string]*trap.Step{}, readyOnce: map[int]bool{}, standbys: map[string]bool{},
		}
	}
	return d.starter
}

func (d *Deployment) addSetupHost() *trap.Guest {
	spec := d.addHost(setupHost)
	spec.Seed, spec.Instance = spec.Seed.Of("setup"), 1
	return d.addOperator(spec, "setup")
}

func (s *starter) run() error {
	stages, _ := s.system.Stages()
	if s.d.scenario.Startup.ServersStartLate {
		return s.startWithoutLateServers(stages)
	}
	var late []deploy.Role
	for _, stage := range stages {
		early := slices.DeleteFunc(slices.Clone(stage), func(r deploy.Role) bool { return !s.system.StartsEarly(r) })
		late = append(late, slices.DeleteFunc(stage, s.system.StartsEarly)...)
		if err := s.startStage(early); err != nil {
			return err
		}
	}
	// An attempt of it has no time limit: one that is killed halfway may leave what the next cannot repair.
	if err := s.awaitCommand(check{name: "the setup command", program: s.operatorProgram(s.system.Setup), script: s.system.SetupScript}); err != nil {
		return err
	}
	if err := s.awaitContainers(); err != nil {
		return err
	}
	if err := s.awaitSystem(); err != nil {
		return err
	}
	if err := s.confirmReadiness(); err != nil {
		return err
	}
	for _, r := range late {
		if err := s.initialize(r, s.system.Numbers(r)...); err != nil {
			return err
		}
	}
	if err := s.awaitReport(); err != nil {
		return err
	}
	return s.d.warmUp()
}

// startWithoutLateServers starts ZooKeeper, which is the first stage, and then the servers that do not use it.
func (s *starter) startWithoutLateServers(stages [][]deploy.Role) error {
	if err := s.startStage(stages[0]); err != nil {
		return err
	}
	isLate := func(r deploy.Role) bool {
		return !r.Server || !slices.Contains(s.d.scenario.Startup.EarlyRoles, r.Name)
	}
	return s.startStage(slices.DeleteFunc(slices.Concat(stages[1:]...), isLate))
}

// startStage starts roles that do not depend on each other, and waits until they are ready.
func (s *starter) startStage(roles []deploy.Role) error {
	if len(roles) == 0 {
		return nil
	}
	for _, r := range roles {
		if err := s.startRole(r); err != nil {
			return err
		}
	}
	if err := s.d.world.Pass(resolved.WarmUp); err != nil {
		return err
	}
	for _, r := range roles {
		if err := s.awaitRole(r); err != nil {
			return err
		}
	}
	return nil
}

func (s *starter) awaitRole(r deploy.Role) error {
	if r.Task != nil {
		return s.awaitTask(r)
	}
	for _, n := range s.system.Numbers(r) {
		if err := s.awaitProcess(r, n); err != nil {
			return err
		}
	}
	return nil
}

func (s *starter) startRole(r deploy.Role) error {
	if r.Task != nil {
		s.startTask(r)
		return nil
	}
	numbers, together := s.system.Numbers(r), r.Count
	if r.Sequential {
		together = 1
	}
	for batch := range slices.Chunk(numbers, together) {
		if batch[0] != numbers[0] {
			if err := s.awaitProcess(r, batch[0]-1); err != nil {
				return err
			}
		}
		if err := s.initialize(r, batch...); err != nil {
			return err
		}
		for _, n := range batch {
			s.startProcess(r, n)
		}
	}
	return nil
}

func (s *starter) startProcess(r deploy.Role, n int) {
	if r.Server {
		s.d.world.StartServer(n)
	} else {
		s.startClient(n)
	}
}

func (s *starter) startClient(n int) {
	s.d.world.StartClient(n)
	s.hasClients = true
}

// startRemaining starts the servers that a start has not come to.
func (s *starter) startRemaining() {
	for i, server := range s.d.scenario.Servers {
		if server.Kind != nil && !s.hasStarted(i+1) {
			s.d.world.StartServer(i + 1)
		}
	}
}

func (s *starter) hasStarted(server int) bool {
	return s.d.supervisor.Status(server).State != supervisor.Unstarted
}

// process returns the guest of a process, its name, and the program that runs args in its place.
func (s *starter) process(r deploy.Role, n int, args []string) (*trap.Guest, string, *program.Program) {
	roles, host, number := s.d.scenario.Clients, sim.ClientHost(n), n
	if r.Server {
		roles, host, number = s.d.scenario.Servers, sim.ServerHost(n), history.ServerAsClient(n)
	}
	role, instance := roles[n-1].Role, roles[n-1].Instance
	all := s.d.guests
	g := all[slices.IndexFunc(all, func(g *trap.Guest) bool { return g.Number() == number })]
	return g, s.d.processName(r.Name, instance), s.d.stepProgram(role, args, place{instance, host, s.d.scenario.Addresses})
}

func (s *starter) operatorProgram(args []string) *program.Program {
	return s.d.stepProgram(resolved.Role{Name: "setup", Command: &resolved.Command{Dir: s.system.Dir, Env: s.system.Env, Containers: s.system.Tools}}, args, place{1, setupHost, s.d.scenario.Addresses})
}

// stepProgram returns the program that runs args with a role's environment and files, or nil if there are none.
func (d *Deployment) stepProgram(role resolved.Role, args []string, at place) *program.Program {
	if args == nil {
		return nil
	}
	role = d.atStart(role)
	c := role.Command
	role.Command = &resolved.Command{Args: args, Env: c.Env, Dir: c.Dir, Files: c.Files, Instance: c.Instance, Containers: c.Containers.ForCommands()}
	p, err := programOf(role, at, d.plan.Rules.TimeZone, d.scenario.View)
	if err != nil {
		panic("deployment: a command that was admitted cannot run any more: " + err.Error())
	}
	return p
}

// initialize runs the role's init step on the hosts of these processes, all at once.
func (s *starter) initialize(r deploy.Role, numbers ...int) error {
	if s.d.plan.Previous && r.PreviousInit != nil {
		r.Init, r.InitScript = r.PreviousInit, nil
	}
	if r.Init == nil {
		return nil
	}
	steps, names := make([]*trap.Step, len(numbers)), make([]string, len(numbers))
	for i, n := range numbers {
		g, name, p := s.process(r, n, r.Init)
		steps[i], names[i] = g.RunStep(p), "the init command of "+name
	}
	for i, step := range steps {
		if err := s.until(func() bool { return step.Exit != nil }); err != nil {
			return err
		}
		if !step.Succeeded() {
			return s.neverReady(names[i], step)
		}
		g, _, _ := s.process(r, numbers[i], nil)
		s.d.warnOfIgnoredFailures(r.InitScript, g)
	}
	return nil
}

// hopeless reports whether the time is over, or a server has exited so often that it is not restarted.
func (s *starter) hopeless() bool {
	return s.d.now() >= s.deadline || s.d.supervisor.HasGivenUp()
}

// until runs until a condition holds, or that is hopeless.
func (s *starter) until(done func() bool) (err error) {
	for err == nil && !done() && !s.hopeless() {
		err = s.d.world.Pass(s.d.policy().Poll)
	}
	return err
}

// neverReady describes the start that has failed at a step. Without a step, what says it all.
func (s *starter) neverReady(what string, step *trap.Step) *history.SetupError {
	e := &history.SetupError{Kind: history.NeverReady, Process: "the system"}
	switch {
	case step == nil:
	case step.Exit == nil:
		what, e.Output = what+" has not ended", step.Output
	default:
		what, e.Output = what+" ends with "+step.Exit.String(), step.Output
	}
	e.Cause = fmt.Sprintf("is not ready after %v: %s", s.d.now().Sub(0).Round(10*time.Millisecond), what)
	for n := 1; n <= s.d.plan.Servers; n++ {
		if role := s.d.scenario.Servers[n-1]; role.Command != nil && s.hasStarted(n) {
			e.Servers = append(e.Servers, history.LastOutput{Process: s.d.processName(role.Name, role.Instance), Lines: s.d.lastLines(history.ServerAsClient(n))})
		}
	}
	if down := s.d.supervisor.LeftDown(); down != nil {
		e.Notes = append(e.Notes, down...)
	} else if s.d.supervisor.HasGivenUp() {
		e.Notes = append(e.Notes, "a server has exited again and again")
	} else if s.d.now() >= s.deadline {
		e.Notes = append(e.Notes, "setup, ready and probe run on a host of their own, where localhost is no server and no role's files exist; ready_timeout allows more time")
	}
	for _, l := range s.d.reached[:min(3, len(s.d.reached))] {
		l.Process = cmp.Or(s.d.hostNameOf(l.Process), l.Process)
		e.Notes = append(e.Notes, l.What())
	}
	return e
}

// lastLines returns the last distinct lines of output of a process. One that keeps failing prints the same lines again and again.
func (d *Deployment) lastLines(process int) (lines []string) {
	const most = 12
	for _, op := range slices.Backward(d.log.Sorted().Ops) {
		if op.Kind == history.Note && op.Client == process && len(lines) < most && !slices.Contains(lines, op.Name) {
			lines = append(lines, op.Name)
		}
	}
	slices.Reverse(lines)
	return lines
}
