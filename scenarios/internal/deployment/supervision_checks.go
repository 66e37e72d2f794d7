package deployment

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// readyCheck is one attempt to see whether a process is ready: by a port, a URL, a command or its container. It never blocks.
type readyCheck struct {
	look  func() (ended bool, failure string)
	close func() // may be nil

	deadline clock.Instant // 0: none
	overdue  string        // the failure at that instant

	over, timedOut bool
	failure        string // a sentence; empty if the process is ready
}

// poll reports whether the check has its result.
func (c *readyCheck) poll(now clock.Instant) bool {
	if !c.over {
		c.over, c.failure = c.look()
	}
	if !c.over && c.deadline > 0 && now >= c.deadline {
		c.over, c.timedOut, c.failure = true, true, c.overdue
	}
	return c.over
}

// end releases the check's connection, or kills its process.
func (c *readyCheck) end() {
	c.over = true
	if c.close != nil {
		c.close()
	}
}

func instantCheck(failure func() string) *readyCheck {
	return &readyCheck{look: func() (bool, string) { return true, failure() }}
}

// finishCheck runs until a check is over.
func (s *starter) finishCheck(c *readyCheck) (err error) {
	defer c.end()
	c.deadline = s.d.now().Add(s.d.policy().LoneCheck)
	for err == nil && !c.poll(s.d.now()) {
		err = s.d.world.Pass(s.d.policy().Poll)
	}
	return err
}

// ownEndpoint returns the role's endpoint if it is about this process, or else nil.
func ownEndpoint(r deploy.Role, instance int) *deploy.Endpoint {
	if e := r.ReadyAt; e != nil && e.Role == r.Name && (e.Instance == 0 || e.Instance == instance) {
		return e
	}
	return nil
}

// checkServer begins the check of a server for a task of the supervisor. A limit of 0 is none.
func (s *starter) checkServer(n int, task supervisor.Task, limit time.Duration) *readyCheck {
	role := s.d.deployedRole(n)
	if task != supervisor.Probe && !s.readyOnce[s.d.originOf(n)] {
		if c := s.checkRemotely(role, n); c != nil {
			if limit > 0 {
				c.deadline = s.d.now().Add(limit)
			}
			return c
		}
	}
	if role.Containers == nil {
		return instantCheck(func() string { return "" })
	}
	c := s.containerOf(role, n)
	closedPort := func() string { return s.closedPort(role, c) }
	switch {
	case task == supervisor.Order && c.spec.Health != nil && role.HealthAwaited:
		return s.checkHealth(c)
	case task == supervisor.Order: // as at the first start, a health check may need the servers that wait
		return instantCheck(closedPort)
	case !c.guest.Alive():
		return instantCheck(func() string { return c.name + " is not running" })
	}
	if failure := closedPort(); failure != "" || c.spec.Health == nil {
		return instantCheck(func() string { return failure })
	}
	return s.checkHealth(c)
}

// closedPort says that a container which has listened does not, or returns "". If some members of its role were standbys
// without a port when the system was ready, any member may have taken over.
func (s *starter) closedPort(role deploy.Role, c containerProcess) string {
	listens := func(n int) bool { return n <= len(s.d.scenario.Servers) && s.containerOf(role, n).guest.Listens() }
	if !c.guest.HasListened() || c.guest.Listens() || s.standbys[role.Name] && slices.ContainsFunc(s.d.currentNumbers(role), listens) {
		return ""
	}
	return c.name + " has not opened its port again"
}

// checkRemotely begins the ready of a role for one of its servers. It returns nil if there is none.
func (s *starter) checkRemotely(role deploy.Role, n int) *readyCheck {
	instance := s.d.scenario.Servers[n-1].Instance
	if e := ownEndpoint(role, s.d.instanceOf(n)); e != nil {
		return s.checkEndpoint(*e, endpointHost{s.d.processName(role.Name, instance), sim.ServerHost(n)})
	}
	if role.Ready == nil {
		return nil
	}
	_, name, command := s.process(role, n, role.Ready)
	return s.checkCommand("the ready command of "+name, onOperator(command))
}

func (s *starter) checkEndpoint(e deploy.Endpoint, at endpointHost) *readyCheck {
	if s.checker == nil {
		s.checker = s.d.sim.AddMachine(checkerHost).Host
	}
	a, subject := &attempt{host: s.checker, request: httpRequest(e, at.name)}, describeEndpoint(e, at.name)
	a.wasReady = s.wasReady
	s.checker.Run(a)
	a.conn = s.checker.Dial(net.MakeAddr(at.host, net.Port(e.Port)))
	look := func() (bool, string) {
		if a.failure == "" {
			return a.ended, ""
		}
		return true, subject + " " + a.failure
	}
	return &readyCheck{look: look, close: func() { s.checker.Close(a.conn) }, overdue: subject + " has not answered"}
}

func (s *starter) checkCommand(subject string, p *program.Program) *readyCheck {
	step := s.operator.RunStep(p)
	kill := func() {
		if step.Exit == nil {
			s.operator.KillStep()
		}
	}
	look := func() (bool, string) { return stepResult(subject, step) }
	return &readyCheck{look: look, close: kill, overdue: subject + " has not ended"}
}

// checkHealth begins a container's health check, which has a timeout of its own.
func (s *starter) checkHealth(c containerProcess) *readyCheck {
	step, end := c.guest.CheckHealth(), s.d.now().Add(c.spec.Health.Timeout)
	look := func() (bool, string) {
		if step.Exit == nil && s.d.now() >= end {
			c.guest.CancelHealthCheck()
		}
		if step.Exit != nil || s.lastHealth[c.name] == nil {
			s.lastHealth[c.name] = step
		}
		return stepResult("the health check of "+c.name, step)
	}
	return &readyCheck{look: look, close: c.guest.CancelHealthCheck}
}

func stepResult(subject string, step *trap.Step) (ended bool, failure string) {
	if step.Exit == nil || step.Succeeded() {
		return step.Exit != nil, ""
	}
	failure = fmt.Sprintf("%s ends with %v", subject, step.Exit)
	if n := len(step.Output); n > 0 {
		failure += ": " + step.Output[n-1]
	}
	return true, failure
}
