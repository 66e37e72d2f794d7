package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/container"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// listenPatience is how long a container gets to open a port. It need not: a worker often has the image of a web server.
const listenPatience = 20 * time.Second

// containerProcess is a server or a client that has a container.
type containerProcess struct {
	*trap.Guest
	spec   *container.Spec
	name   string
	number int
}

func (s *starter) containerOf(r deploy.Role, n int) containerProcess {
	g, name, _ := s.process(r, n, nil)
	return containerProcess{g, r.Containers.Of(1 + slices.Index(s.system.Numbers(r), n)), name, n}
}

// containerServers leaves out the services that have finished.
func (s *starter) containerServers() (all []containerProcess) {
	for _, r := range s.system.Roles {
		for _, n := range s.system.Numbers(r) {
			if r.Server && r.Containers != nil && n <= s.plan.Servers {
				all = append(all, s.containerOf(r, n))
			}
		}
	}
	return slices.DeleteFunc(all, containerProcess.Finished)
}

// awaitContainer stands in for the ready of a role. A health check may need the later roles, so it is awaited only if one asks for that.
func (s *starter) awaitContainer(r deploy.Role, n int) error {
	if r.Containers == nil {
		return nil
	}
	c := s.containerOf(r, n)
	if r.Server && (len(c.spec.Ports) > 0 || c.spec.MayFinish) {
		end := s.lastStart(n).Add(listenPatience)
		if err := s.until(func() bool { return c.Listens() || c.Finished() || s.Kernel.Now() >= end }); err != nil {
			return err
		}
	}
	if !r.HealthAwaited {
		return nil
	}
	return s.awaitHealthy(c)
}

func (s *starter) lastStart(server int) clock.Instant {
	for _, f := range slices.Backward(s.Log.Facts) {
		if f.Kind == history.Started && f.Server == server {
			return f.At
		}
	}
	return s.Kernel.Now()
}

// awaitContainers waits until all servers pass their health checks, and notes which of them listen.
func (s *starter) awaitContainers() error {
	if err := s.awaitRetries(); err != nil {
		return err
	}
	servers := s.containerServers()
	if s.system.ProbesContainers && len(servers) == 0 {
		return s.neverReady("every service has exited, so there is nothing to test", nil)
	}
	for _, c := range servers {
		if err := s.awaitHealthy(c); err != nil {
			return err
		}
		if !c.Listens() && !c.Alive() && s.hopeless() {
			return s.neverReady(c.name+" is not running", nil)
		}
	}
	return nil
}

func (s *starter) awaitHealthy(c containerProcess) error {
	for since := s.Kernel.Now(); c.spec.Health != nil; {
		check := s.beginHealthCheck(c)
		if err := s.until(check.ended); err != nil || check.Succeeded() {
			return err
		}
		if err := s.pause(since); err != nil {
			return err
		}
		if s.hopeless() {
			e := s.neverReady("the health check of "+c.name, check.Step)
			e.Notes = append(e.Notes, "a health check runs inside its container; a ready of the role replaces it")
			return e
		}
	}
	return nil
}

// healthCheck is one attempt of a container's check.
type healthCheck struct {
	*trap.Step
	ended func() bool // kills it when its time is over
}

func (s *starter) beginHealthCheck(c containerProcess) healthCheck {
	step, end := c.CheckHealth(), s.Kernel.Now().Add(c.spec.Health.Timeout)
	return healthCheck{step, func() bool {
		if step.Exit == nil && s.Kernel.Now() >= end {
			c.CancelHealthCheck()
		}
		return step.Exit != nil
	}}
}

// beginContainerCheck is beginCheck for a role without a ready.
func (s *starter) beginContainerCheck(server *rebooted) *readyCheck {
	if server.role.Containers == nil {
		return nil
	}
	c := s.containerOf(server.role, server.number)
	if c.spec.Health == nil || !server.role.HealthAwaited {
		return &readyCheck{server: server, result: func() (bool, bool) { return true, !c.HasListened() || c.Listens() }, close: func() {}}
	}
	check := s.beginHealthCheck(c)
	return &readyCheck{server: server, result: func() (bool, bool) { return check.ended(), check.Succeeded() }, close: c.CancelHealthCheck}
}
