package runner

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/workload"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/scenarios/internal/calls"
	"github.com/zoobreak/zoobreak/scenarios/internal/driver"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// drivenRole returns the role of the workload's clients.
func (s *Scenario) drivenRole() Role { return s.Clients[len(s.Clients)-1].Role }

// isDriven reports whether the guest with a number in the history is a client of a workload, or its final reader.
func (s *Scenario) isDriven(index int) bool {
	return s.System.ReadyWorkload() != nil && (index == runchecks.ProbeClient || index > len(s.Clients)-s.drivenRole().Count)
}

// drivenWorkload is the workload of one run.
type drivenWorkload struct {
	*driver.Run
	reader      *driver.Reader
	readerGuest *trap.Guest // it runs the probe too
	deaths      int         // of drivers
	senders     *calls.Run  // nil unless the calls are built in
}

// addDriven makes a client of the workload, or its final reader. C is the configuration of its driver.
func (r *commandRuntime) addDriven(spec guest.Spec, c trap.Config) guestProcess {
	if r.workload.Run == nil {
		r.workload.Run = r.newWorkload()
	}
	p := &drivenProcess{w: r.w, driver: c.Program}
	boot := func(o trap.Operator) {
		c.Operator = o
		p.Guest = trap.New(c)
		r.guests, r.roles = append(r.guests, p.Guest), append(r.roles, driver.Role)
	}
	if spec.Index != runchecks.ProbeClient {
		client := r.workload.NewClient(spec.Name, spec.Instance, spec.Seed.Of("workload"))
		client.Attach(p)
		boot(client)
		driven := &drivenClient{Client: client, process: p}
		if r.workload.BuiltIn == nil {
			return driven
		}
		sender := r.newSender(p.Guest, c, spec.Instance)
		client.SendWith(sender)
		return sendingClient{driven, sender}
	}
	var startProbe func()
	if role := r.w.scenario.Probe; role.Command != nil {
		probe, _ := role.program(place{1, spec.Host.Name(), spec.Servers}, r.w.plan.TimeZone, r.w.scenario.View) // it has been admitted
		startProbe = func() { p.Run(probe) }
	}
	r.workload.reader = r.workload.NewReader(spec.Name, startProbe)
	r.workload.reader.Attach(p)
	c.HostName = hostName(r.w.ownHost("probe"), 1)
	boot(r.workload.reader)
	r.workload.readerGuest = p.Guest
	if r.workload.BuiltIn != nil {
		r.workload.reader.SendWith(r.newSender(p.Guest, c, spec.Instance))
	}
	return drivenReader{Reader: r.workload.reader}
}

func (r *commandRuntime) newWorkload() *driver.Run {
	run := &driver.Run{Config: r.w.scenario.System.Workload, Kernel: r.w.Kernel, Log: r.w.Log}
	run.State = r.w.claims.State
	numbers, hosts := map[string]int{}, map[string][]string{}
	for i, role := range r.w.scenario.Servers {
		n, name := i+1, r.w.processName(role.Name, role.Instance)
		numbers[name], numbers[sim.ServerHost(n)] = n, n
		hosts[role.Name] = append(hosts[role.Name], name)
	}
	for _, role := range r.w.scenario.System.CalledRoles() {
		run.Hosts = append(run.Hosts, hosts[role]...)
	}
	run.Server = func(host string) int { return numbers[host] }
	run.FaultMayExplain = r.w.faultMayExplain
	run.Misuse = func(process, cause, remedy string) {
		r.setupFailed(&history.SetupError{Kind: history.BadAnswer, Process: process, Cause: cause, Notes: []string{remedy}}, driver.Role)
	}
	return run
}

// drivenProcess implements driver.Process.
type drivenProcess struct {
	*trap.Guest
	w      *world
	driver *program.Program
}

func (p *drivenProcess) StartDriver() { p.Run(p.driver) }

// drivenClient implements guestProcess.
type drivenClient struct {
	*driver.Client
	process *drivenProcess
}

func (c *drivenClient) start(ops []workloads.Op) { c.Start(ops) }

func (c *drivenClient) Kill() {
	c.Killed()
	c.process.Kill()
}

func (c *drivenClient) Pause() {
	c.Client.Pause()
	c.process.Pause()
}

func (c *drivenClient) Resume() int {
	c.Client.Resume()
	return c.process.Resume()
}

func (c *drivenClient) clocks() sim.Clocks { return c.process.Clock() }

func (*drivenClient) Declares() bool { return false }

func (*drivenClient) Hold() {}

func (*drivenClient) Unhold() {}

// drivenReader implements guestProcess for the probe's host, which no fault selects.
type drivenReader struct{ *driver.Reader }

func (r drivenReader) start([]workloads.Op) { r.Start() }

func (drivenReader) clocks() sim.Clocks { return nil }

func (drivenReader) Declares() bool { return false }

func (drivenReader) Hold() {}

func (drivenReader) Unhold() {}

func (drivenReader) Kill() {}

func (drivenReader) Pause() {}

func (drivenReader) Resume() int { return 0 }

func (s *Scenario) hasJobs() bool {
	c := s.System.ReadyWorkload()
	return c != nil && c.Kind == workload.Jobs
}

// isWorker reports whether a client may be taking jobs, and so must outlive the faults.
func (s *Scenario) isWorker(client int) bool { return s.hasJobs() && !s.isDriven(client) }

// awaitJobs lets the workers run until the final read has succeeded, or the time to settle is over. The read then ends
// too: a job is not lost because its worker was told to stop.
func (w *world) awaitJobs() (err error) {
	if !w.scenario.hasJobs() {
		return nil
	}
	for left := w.scenario.Settle; left > 0 && err == nil && !w.Kernel.Stopped() && w.guestProbe.Alive(); left -= recoveryStep {
		err = w.pass(recoveryStep)
	}
	if r := w.commands(); err == nil {
		_, err = r.awaitOverdue()
	}
	w.guestProbe.Stop()
	return err
}
