package trap

import (
	"cmp"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// What a guest does for a program that has a container.

// memoryDirs returns where the host has file systems in memory, the inner ones first. As in Docker, a container's /tmp and /run
// are on its disk: some images keep their data there.
func (s *storage) memoryDirs() []string {
	if s.container == nil {
		return []string{sharedDir, runDir, program.TempDir}
	}
	innerFirst := func(a, b string) int { return cmp.Compare(len(b), len(a)) }
	return append(slices.SortedStableFunc(slices.Values(s.container.Tmpfs), innerFirst), sharedDir, sdkDir)
}

// enter is called before each program starts. The steps on one host may have different images, and a layer fits only one.
func (s *storage) enter(c *container.Spec) {
	if !container.SameFiles(s.container, c) {
		clear(s.volatile)
	}
	s.container = c
	if c != nil {
		for _, dir := range s.memoryDirs() {
			delete(s.volatile, dir)
		}
	}
}

// CheckHealth starts the health check of the container, beside the program. It ends an earlier one.
func (g *Guest) CheckHealth() *Step {
	if !g.alive || g.host.ended() {
		return &Step{Exit: &Exit{Code: 1}, Output: []string{"the container is not running"}}
	}
	step := &Step{}
	g.host.checkHealth(step)
	return step
}

// CancelHealthCheck kills the check that runs, if any.
func (g *Guest) CancelHealthCheck() {
	if g.host != nil {
		g.host.cancelHealthCheck()
	}
}

// Listens reports whether other hosts can connect to one of the container's ports, or to any port if it names none.
func (g *Guest) Listens() bool {
	ports := g.config.Program.Container.Ports
	listens := g.alive && slices.ContainsFunc(g.machine.Sockets.Statuses(), func(s socket.Status) bool {
		isPublic := s.State == socket.Listening && s.Family != socket.Unix && !s.Local.Addr().Unmap().IsLoopback()
		return isPublic && (len(ports) == 0 || slices.Contains(ports, s.Local.Port()))
	})
	g.listened = g.listened || listens
	return listens
}

// HasListened reports whether Listens has ever been true.
func (g *Guest) HasListened() bool { return g.listened }

func (g *Guest) stopSignalName() string {
	if c := g.config.Program.Container; c != nil && c.StopSignal != syscall.SIGTERM && !g.config.Rules.BasicContainers {
		return "its stop signal"
	}
	return "SIGTERM"
}

// stayDown ends a server for good.
func (g *Guest) stayDown(why supervisor.Class) {
	if why == supervisor.JobDone {
		g.explain("the service has finished, and is not started again")
	} else {
		g.explain("the service has exited, and its restart policy does not start it again")
	}
	g.End()
	g.stopped = true
}
