package runner

import (
	"github.com/zoobreak/zoobreak/internal/host/container"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// Many Compose files do not order their services. One that comes too early exits with an error, and its restart policy tries again.

// freeRetries do not count toward the restarts of a server, which last only a few seconds.
const freeRetries = 30

// excusesExit reports whether an exit of a server with an error is such an attempt. Its container may be nil.
func (w *world) excusesExit(c *container.Spec) bool {
	s := w.starter
	if c == nil || !c.Retries || s == nil || s.retries == nil || w.hadFault() {
		return false
	}
	s.retries[c.Name]++
	if s.retries[c.Name] <= freeRetries {
		w.ForgetRestarts()
	}
	return true
}

// awaitRetries waits until no server is between two attempts: once the system is ready, an exit is a crash.
func (s *starter) awaitRetries() error {
	for _, c := range s.containerServers() {
		settled := func() bool {
			return c.Finished() || c.Alive() && s.Kernel.Now().Sub(s.lastStart(c.number)) >= stayUp
		}
		if s.retries[c.name] == 0 {
			continue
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

// awaitAttempts waits for the exit of a role that runs once. Only a restart policy says that it is safe to repeat after an error.
func (s *starter) awaitAttempts(r deploy.Role) error {
	since, c := s.Kernel.Now(), r.Containers.Of(1)
	for {
		step := s.tasks[r.Name]
		if err := s.until(func() bool { return step.Exit != nil }); err != nil {
			return err
		}
		if step.Succeeded() || c == nil || !c.Retries {
			return nil
		}
		if err := s.pause(since); err != nil || s.hopeless() {
			return err
		}
		s.startTask(r)
	}
}
