package deployment

// warmsUp reports whether the start-up ends with writes of the workload. The first JVMs of the servers then compile early.
func (d *Deployment) warmsUp() bool {
	hasWrites := d.plan.Driven.WarmUpWrites > 0 && d.scenario.System.ReadyWorkload() != nil
	return hasWrites && d.plan.Rules.FromReady && !d.scenario.Startup.ServersStartLate
}

// warmUp makes those writes. The system is ready by then, so they do not count towards its time to start.
func (d *Deployment) warmUp() error {
	if !d.warmsUp() {
		return nil
	}
	writing := true
	d.workload.reader.WarmUp(d.plan.Driven.WarmUpWrites, func() { writing = false })
	return d.world.PassWhile(Forever, func() bool { return writing })
}
