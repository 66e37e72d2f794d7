package runner

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
)

// What goes wrong in the programs of the test itself, and would otherwise leave no trace in the outcome.

// maxWarningsOfKind bounds the warnings of a run whose program words each error differently.
const maxWarningsOfKind = 20

// warn adds a warning, unless the run has one about the same problem.
func (w *world) warn(x history.Warning) {
	ofKind := slices.DeleteFunc(slices.Clone(w.warnings), func(old history.Warning) bool { return old.Kind != x.Kind })
	if len(ofKind) < maxWarningsOfKind && !slices.ContainsFunc(ofKind, x.Same) {
		w.warnings = append(w.warnings, x)
	}
}

// Died implements driver.Process. A death before the system is ready is never a finding: no real client would have run yet.
func (p *drivenProcess) Died(f history.ProcessFailure) {
	w, workload := p.w, &p.w.commands().workload
	workload.deaths++
	if !workload.FailOnCrash || w.readiness.awaited && w.Log.ReadyAt() == 0 {
		w.warn(runchecks.DriverDeath(f))
		return
	}
	p.Blame(&f)
	w.Log.Fact(history.Fact{Kind: history.ProcessFailed, At: w.Kernel.Now(), Client: p.Number(), Guest: &history.Guest{Failure: &f}})
}

// warnOfIgnoredFailures is called when a script has succeeded on a guest. It names each failed command whose exit code the script drops.
func (w *world) warnOfIgnoredFailures(script *deploy.Script, g *trap.Guest) {
	for _, c := range g.SurvivedFailures() {
		command, how := script.Ignores(c.Args), "ends with "+c.Exit.String()
		if c.Complaint != "" {
			command, how = script.IgnoresAny(c.Args[0]), fmt.Sprintf("fails (%.200s)", strings.ToValidUTF8(c.Complaint, "?"))
		}
		if command == nil {
			continue
		}
		w.warn(history.Warning{
			Kind: history.FailureIgnored, Subject: script.Name + ": " + command.Source,
			Message: fmt.Sprintf("in %s, `%s` %s, but the script goes on and succeeds", script.Name, command.Source, how),
			Remedy:  `begin the script with "set -e"; if that command may fail, write "|| true" after it`,
		})
	}
}

const buildInRun history.WarningKind = "build-in-run"

// warnOfBuild is for a command such as "make && ./server", which would test the last build in silence.
func (w *world) warnOfBuild(g *trap.Guest) {
	if tool := g.BuildTool(); tool != "" {
		w.warn(history.Warning{
			Kind: buildInRun, Subject: tool,
			Message: tool + " sees no edits in a run, because all your files have the same time there, so the run may test an old build",
			Remedy:  "build before you start zoobreak, and run the program without " + tool,
		})
	}
}

// recordMishaps is called when the run is over.
func (w *world) recordMishaps() {
	r, ok := w.runtimeOf(RealProcess).(*commandRuntime)
	if !ok {
		return
	}
	w.warnOfUnconnectedRoles(r)
	w.warnOfFailingCommands(r)
	for _, g := range r.guests {
		w.warnOfBuild(g)
		if system := w.scenario.System; system != nil && (g == r.probe || g == r.workload.readerGuest) {
			w.warnOfIgnoredFailures(system.ProbeScript, g)
		}
		if x := g.UnreadableAssertion(); x != nil && !w.plan.Rules.DroppedAssertions {
			w.Log.Fact(history.Fact{Kind: history.AssertionUnreadable, At: w.Kernel.Now(), Client: g.Number(), Guest: &history.Guest{Data: x.Text, Error: x.Problem}})
		}
	}
}

// warnOfUnconnectedRoles is for clients that test nothing, while the probe makes the run look sound.
func (w *world) warnOfUnconnectedRoles(r *commandRuntime) {
	if !w.scenario.Cluster || w.Kernel.Stopped() {
		return
	}
	roles := map[int]string{}
	for i, g := range r.guests {
		if slices.Contains(r.clients, g) {
			roles[g.Number()] = r.roles[i]
		}
	}
	for _, h := range w.goClientHosts() {
		roles[h.Process] = w.scenario.Clients[h.Process-1].Name
	}
	w.warnings = append(w.warnings, runchecks.UnconnectedRoles(w.Log.Facts, roles)...)
}
