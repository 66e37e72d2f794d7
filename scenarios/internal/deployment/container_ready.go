package deployment

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// containerProcess is a server or a client that has a container.
type containerProcess struct {
	guest  *trap.Guest
	spec   *container.Spec
	name   string
	number int
}

func (c containerProcess) isServer() bool { return c.guest.Number() < 0 }

func (s *starter) containerOf(r deploy.Role, n int) containerProcess {
	g, name, _ := s.process(r, n, nil)
	origin := s.d.scenario.Process(s.d.scenario.OriginOf(g.Number()))
	return containerProcess{g, r.Containers.Of(origin.Instance), name, n}
}

// containerServers leaves out the services that have finished.
func (s *starter) containerServers() (all []containerProcess) {
	for _, r := range s.system.Roles {
		for _, n := range s.d.currentNumbers(r) {
			if r.Server && r.Containers != nil && n <= len(s.d.scenario.Servers) {
				all = append(all, s.containerOf(r, n))
			}
		}
	}
	return slices.DeleteFunc(all, s.finished)
}

func (s *starter) finished(c containerProcess) bool {
	return c.isServer() && s.d.supervisor.Status(c.number).State == supervisor.Finished
}

// awaitContainer stands in for the ready of a role. A health check may need the later roles, so it is awaited only if one asks for that.
func (s *starter) awaitContainer(r deploy.Role, n int) error {
	if r.Containers == nil {
		return nil
	}
	c := s.containerOf(r, n)
	if r.Server && (len(c.spec.Ports) > 0 || s.d.mayFinish(c.spec)) {
		end := s.d.supervisor.Status(n).StartedAt.Add(s.d.policy().Listen)
		if err := s.until(func() bool { return c.guest.Listens() || s.finished(c) || s.d.now() >= end }); err != nil {
			return err
		}
	}
	if !r.HealthAwaited {
		return nil
	}
	if err := s.awaitHealthy(c); err != nil || !r.Server {
		return err
	}
	return s.checkHealthyInTime(c)
}

// checkHealthyInTime fails the start where Compose gives up on a dependency.
func (s *starter) checkHealthyInTime(c containerProcess) error {
	if !s.d.supervisor.Status(c.number).Unhealthy || s.d.hadFault() {
		return nil
	}
	h := c.spec.Health
	e := s.neverReady(c.name+" becomes healthy too late, so Compose would not start the services that wait for it", nil)
	e.Notes = append(e.Notes, fmt.Sprintf("its health check allows %d retries, %v apart, after a start_period of %v; raise one of them",
		h.Retries, h.Interval, h.StartPeriod))
	return e
}

// awaitServiceJobs lets the services that may be jobs run to their end. Only time tells one from a worker, so that time
// does not count toward the limit of the start.
func (s *starter) awaitServiceJobs() error {
	for _, c := range s.containerServers() {
		if s.d.policy().Estimates || !s.d.mayFinish(c.spec) {
			continue
		}
		undecided := func() bool { return !s.finished(c) && !c.guest.Listens() && !s.d.supervisor.Status(c.number).Ready }
		since, end := s.d.now(), s.d.supervisor.Status(c.number).StartedAt.Add(s.d.policy().Job)
		if err := s.d.world.PassWhile(end.Sub(since), func() bool { return undecided() && !s.d.supervisor.HasGivenUp() }); err != nil {
			return err
		}
		if undecided() {
			s.unfinished = append(s.unfinished, c.name)
		}
		s.latest = s.latest.Add(s.d.now().Sub(since))
		s.deadline = s.latest
	}
	return nil
}

// awaitRetries waits until the servers that came too early stay up. Many Compose files rely on restarts instead of an order.
func (s *starter) awaitRetries() error {
	for _, c := range s.containerServers() {
		settled := func() bool {
			v := s.d.supervisor.Status(c.number)
			return v.Retries == 0 || s.finished(c) || c.guest.Alive() && s.d.now().Sub(v.StartedAt) >= s.d.policy().StayUp
		}
		if err := s.until(settled); err != nil {
			return err
		}
		if !settled() {
			return s.neverReady(c.name+" keeps exiting", nil)
		}
	}
	return nil
}

// awaitContainers waits until all servers pass their health checks, and notes which of them listen.
func (s *starter) awaitContainers() error {
	if err := s.awaitServiceJobs(); err != nil {
		return err
	}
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
		if !c.guest.Listens() && !c.guest.Alive() && s.hopeless() {
			return s.neverReady(c.name+" is not running", nil)
		}
	}
	return nil
}

// awaitHealthy asks for a new result: an image's first start may run a temporary server, which passes the check too.
func (s *starter) awaitHealthy(c containerProcess) error {
	if c.spec.Health == nil {
		return nil
	}
	if !c.isServer() || !s.d.supervisor.Status(c.number).Watched {
		return s.repeatHealthCheck(c)
	}
	s.d.notify(supervisor.AwaitHealth, c.number)
	healthy := func() bool { return s.d.supervisor.Status(c.number).Ready || s.finished(c) }
	if err := s.until(healthy); err != nil || healthy() {
		return err
	}
	return s.neverHealthy(c)
}

// repeatHealthCheck is for a container that the supervisor does not watch.
func (s *starter) repeatHealthCheck(c containerProcess) error {
	limits := s.startRetries()
	limits.pausesFirst = true
	ok, err := s.d.retry(limits, func(time.Duration) (attemptResult, error) {
		check := s.checkHealth(c)
		err := s.until(func() bool { return check.poll(s.d.now()) })
		return succeededIf(check.over && check.failure == ""), err
	})
	if ok || err != nil {
		return err
	}
	return s.neverHealthy(c)
}

func (s *starter) neverHealthy(c containerProcess) error {
	if s.lastHealth[c.name] == nil {
		return s.neverReady(c.name+" is not running", nil)
	}
	e := s.neverReady("the health check of "+c.name, s.lastHealth[c.name])
	e.Notes = append(e.Notes, "a health check runs inside its container; a ready of the role replaces it")
	return e
}
