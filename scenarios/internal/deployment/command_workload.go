package deployment

import (
	"cmp"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// drivenWorkload is the workload of one run.
type drivenWorkload struct {
	run         *driver.Run
	reader      *driver.Reader
	readerGuest *trap.Guest // it runs the probe too
	deaths      int         // of drivers
	senders     *calls.Run  // nil unless the calls are built in
}

// addDriven makes a client of the workload, or its final reader. C is the configuration of its driver.
func (d *Deployment) addDriven(spec guest.Spec, c trap.Config) Guest {
	if d.workload.run == nil {
		d.workload.run = d.newWorkload()
	}
	p := &drivenProcess{d: d, driver: c.Program}
	boot := func(o trap.Operator) {
		c.Operator = o
		p.guest = trap.New(c)
		d.guests, d.roles = append(d.guests, p.guest), append(d.roles, driver.Role)
	}
	if spec.Index != runchecks.ProbeClient {
		client := d.workload.run.NewClient(spec.Name, spec.Instance, spec.Seed.Of("workload"))
		client.Attach(p)
		boot(client)
		driven := &drivenClient{client: client, guest: p.guest}
		if d.workload.run.BuiltIn == nil {
			return driven
		}
		sender := d.newSender(p.guest, c, spec.Instance)
		client.SendWith(sender)
		return sendingClient{driven, sender}
	}
	var startProbe func()
	if role := d.scenario.Probe; role.Command != nil {
		probe, _ := programOf(role, place{1, spec.Host.Name(), spec.Servers}, d.plan.Rules.TimeZone, d.scenario.View) // it has been admitted
		startProbe = func() { p.guest.Run(probe) }
	}
	d.workload.reader = d.workload.run.NewReader(spec.Name, startProbe)
	d.workload.reader.Attach(p)
	c.HostName = resolved.HostName(d.ownHost("probe"), 1)
	boot(d.workload.reader)
	d.workload.readerGuest = p.guest
	if d.workload.run.BuiltIn != nil {
		d.workload.reader.SendWith(d.newSender(p.guest, c, spec.Instance))
	}
	return drivenReader{d.workload.reader}
}

func (d *Deployment) newWorkload() *driver.Run {
	run := &driver.Run{Config: d.scenario.System.Workload, Kernel: d.sim.Kernel, Log: d.log}
	run.State = d.claims.run.State
	numbers, hosts := map[string]int{}, map[string][]string{}
	for i, role := range d.scenario.Servers {
		n, name := i+1, d.processName(role.Name, role.Instance)
		numbers[name], numbers[sim.ServerHost(n)] = n, n
		hosts[role.Name] = append(hosts[role.Name], name)
	}
	for _, role := range d.scenario.System.CalledRoles() {
		run.Hosts = append(run.Hosts, hosts[role]...)
	}
	run.Server = func(host string) int { return cmp.Or(-d.current[history.ServerAsClient(numbers[host])], numbers[host]) }
	run.FaultMayExplain, run.Warn = d.faultMayExplain, d.world.Warn
	run.Misuse = func(process, cause, remedy string) {
		d.setupFailed(&history.SetupError{Kind: history.BadAnswer, Process: process, Cause: cause, Notes: []string{remedy}}, driver.Role)
	}
	return run
}

// drivenProcess implements driver.Process.
type drivenProcess struct {
	guest  *trap.Guest
	d      *Deployment
	driver *program.Program
}

func (p *drivenProcess) StartDriver()            { p.guest.Run(p.driver) }
func (p *drivenProcess) Alive() bool             { return p.guest.Alive() }
func (p *drivenProcess) Send(line string)        { p.guest.Send(line) }
func (p *drivenProcess) End()                    { p.guest.End() }
func (p *drivenProcess) Record(r record.Request) { p.guest.Record(r) }

// drivenClient implements Guest.
type drivenClient struct {
	client *driver.Client
	guest  *trap.Guest
}

func (c *drivenClient) Start(ops []workloads.Op) { c.client.Start(ops) }

func (c *drivenClient) Alive() bool { return c.client.Alive() }

func (c *drivenClient) Stop() { c.client.Stop() }

func (c *drivenClient) Kill() {
	c.client.Killed()
	c.guest.Kill()
}

func (c *drivenClient) Pause() {
	c.client.Pause()
	c.guest.Pause()
}

func (c *drivenClient) Resume() int {
	c.client.Resume()
	return c.guest.Resume()
}

func (c *drivenClient) Clocks() sim.Clocks { return c.guest.Clock() }

func (*drivenClient) Declares() bool { return false }

func (*drivenClient) Hold() {}

func (*drivenClient) Unhold() {}

// drivenReader implements Guest for the probe's host, which no fault selects.
type drivenReader struct{ reader *driver.Reader }

func (r drivenReader) Start([]workloads.Op) { r.reader.Start() }

func (r drivenReader) Alive() bool { return r.reader.Alive() }

func (r drivenReader) Stop() { r.reader.Stop() }

func (drivenReader) Clocks() sim.Clocks { return nil }

func (drivenReader) Declares() bool { return false }

func (drivenReader) Hold() {}

func (drivenReader) Unhold() {}

func (drivenReader) Kill() {}

func (drivenReader) Pause() {}

func (drivenReader) Resume() int { return 0 }

// AwaitJobs lets the workers run until the final read has succeeded, or the time to settle is over. The read then ends
// too: a job is not lost because its worker was told to stop.
func (d *Deployment) AwaitJobs() error {
	if !d.scenario.HasJobs() {
		return nil
	}
	defer d.workload.reader.Stop()
	if err := d.world.PassWhile(d.scenario.Settle, d.workload.reader.Alive); err != nil {
		return err
	}
	_, err := d.awaitOverdue()
	return err
}
