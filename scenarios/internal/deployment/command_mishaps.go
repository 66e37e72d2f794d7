package deployment

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// What goes wrong in the programs of the test itself, and would otherwise leave no trace in the outcome.

// Died implements driver.Process. A death before the system is ready is never a finding: no real client would have run yet.
func (p *drivenProcess) Died(f history.ProcessFailure) {
	d, workload := p.d, &p.d.workload
	workload.deaths++
	if !workload.run.FailOnCrash || d.AwaitsReadiness() && d.log.ReadyAt() == 0 {
		d.world.Warn(runchecks.DriverDeath(f))
		return
	}
	p.guest.Blame(&f)
	d.log.Fact(history.Fact{Kind: history.ProcessFailed, At: d.now(), Client: p.guest.Number(), Guest: &history.Guest{Failure: &f}})
}

// warnOfIgnoredFailures is called when a script has succeeded on a guest. It names each failed command whose exit code the script drops.
// Only the user knows whether such a failure matters, so one in a check takes the verdict away.
func (d *Deployment) warnOfIgnoredFailures(script *deploy.Script, g *trap.Guest) {
	if script == nil {
		return
	}
	kind := warnings.InputSuspect
	if script.IsCheck {
		kind = history.ErrorMayBeHidden
	}
	for _, test := range script.DroppedTests {
		d.world.Warn(history.Warning{
			Kind: kind, Subject: script.Name + ": " + test,
			Message: fmt.Sprintf("%s can succeed although `%s` fails", script.Name, test), Remedy: `write "|| exit 1" after it`,
		})
	}
	for _, c := range g.SurvivedFailures() {
		command, how := script.Ignores(c.Args), "ends with "+c.Exit.String()
		if c.Complaint != "" {
			command, how = script.IgnoresAny(c.Args[0]), fmt.Sprintf("fails (%.200s)", strings.ToValidUTF8(c.Complaint, "?"))
		}
		if command == nil {
			continue
		}
		d.world.Warn(history.Warning{
			Kind: kind, Subject: script.Name + ": " + command.Source,
			Message: fmt.Sprintf("in %s, `%s` %s, but the script goes on and succeeds", script.Name, command.Source, how),
			Remedy:  `begin the script with "set -e"; if that command may fail, write "|| true" after it`,
		})
	}
}

// warnOfBuild is for a command such as "make && ./server", which would test the last build in silence.
func (d *Deployment) warnOfBuild(g *trap.Guest) {
	if tool := g.BuildTool(); tool != "" {
		d.world.Warn(history.Warning{
			Kind: warnings.TestDiffers, Subject: tool,
			Message: tool + " sees no edits in a plan of engine 8, in which all your files have the same time, so the run may test an old build",
			Remedy:  "build before you replay this plan, or hunt again",
		})
	}
}

// RecordMishaps is called when the run is over.
func (d *Deployment) RecordMishaps() {
	if !d.scenario.Kinds.HasRealProcesses() {
		return
	}
	d.warnOfUnconnectedRoles()
	d.warnOfFailingCommands()
	for _, g := range d.guests {
		g.RecordFailedTests()
		d.warnOfBuild(g)
		if system := d.scenario.System; system != nil && (g == d.probe || g == d.workload.readerGuest) {
			d.warnOfIgnoredFailures(system.ProbeScript, g)
		}
		if x := g.UnreadableAssertion(); x != nil {
			d.log.Fact(history.Fact{Kind: history.AssertionUnreadable, At: d.now(), Client: g.Number(), Guest: &history.Guest{Data: x.Text, Error: x.Problem}})
		}
	}
}

// warnOfUnconnectedRoles is for clients that test nothing, while the probe makes the run look sound.
func (d *Deployment) warnOfUnconnectedRoles() {
	if d.sim.Kernel.Stopped() {
		return
	}
	roles := map[int]string{}
	for i, client := range d.scenario.Clients {
		isDriven := client.Kind == resolved.RealProcess && d.scenario.IsDriven(i+1)
		if client.Calls && !isDriven {
			roles[i+1] = client.Name
		}
	}
	for _, warning := range runchecks.UnconnectedRoles(d.log.Facts, roles) {
		d.world.Warn(warning)
	}
}
