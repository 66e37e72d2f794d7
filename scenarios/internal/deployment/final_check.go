package deployment

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// The final check has a host of its own, which no fault selects.
const finalCheckRole, finalCheckHost = "final-check", "10.0.2.4"

// finalCheck is one execution of a file's check. It implements trap.Operator.
type finalCheck struct {
	guest   *trap.Guest
	output  []string // its last lines
	mounts  bool     // it has a volume
	ended   bool
	failure *history.ProcessFailure
}

const finalCheckLines = 20

// Hears implements trap.Operator. It takes no line for itself, so declarations count.
func (c *finalCheck) Hears(line string, _ bool) bool {
	if line = strings.TrimSpace(line); line != "" {
		c.output = append(c.output[max(0, len(c.output)-finalCheckLines+1):], strings.ToValidUTF8(fmt.Sprintf("%.300s", line), "?"))
	}
	return false
}

// Exited implements trap.Operator.
func (c *finalCheck) Exited(succeeded bool, how history.ProcessFailure) {
	c.ended = true
	if !succeeded {
		c.guest.Blame(&how)
		c.failure = &how
	}
}

// RunFinalCheck runs the file's check, once the clients have ended. It is left out if the system has not recovered, which is
// a finding already.
func (d *Deployment) RunFinalCheck() error {
	if s := d.scenario.System; s == nil || s.Check == nil || !d.recovered() {
		return nil
	}
	if err := d.awaitServersAgain(); err != nil {
		return err
	}
	since, limit := d.now(), max(d.exitPatience(), d.scenario.Settle)
	c := d.startFinalCheck()
	for !c.ended && d.now().Sub(since) < limit {
		if err := d.world.Pass(d.policy().Poll); err != nil {
			return err
		}
	}
	switch {
	case !c.ended:
		c.guest.End()
		c.failure = &history.ProcessFailure{Kind: history.Hung, Message: fmt.Sprintf("it has not ended after %v", limit)}
	case c.failure == nil:
		d.warnOfIgnoredFailures(d.scenario.System.CheckScript, c.guest)
		d.warnOfFalseResult(c.output)
	case cannotRun(c.failure):
		return &history.SetupError{Kind: history.CannotStart, Process: "the check", Cause: "cannot run a command: it ends with " + c.failure.Exit, Output: c.output}
	}
	if watched := d.claims.deliveries != nil; watched && !d.claims.checkHadTraffic && !c.mounts {
		d.world.Warn(runchecks.UnconnectedCheck())
	}
	d.log.Fact(history.Fact{Kind: history.FinalCheckEnded, At: d.now(), Guest: &history.Guest{Since: since, Failure: c.failure}})
	return nil
}

// cannotRun reports whether a shell has not found a command, or could not execute it.
func cannotRun(f *history.ProcessFailure) bool {
	return f.Exit == trap.Exit{Code: 126}.String() || f.Exit == trap.Exit{Code: 127}.String()
}

// recovered reports whether the probe has succeeded in time, if there is one, and no server is missing.
func (d *Deployment) recovered() bool {
	succeeded := func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK }
	overdue := func(f history.Fact) bool {
		return f.Kind == history.RecoveryOverdue || f.Kind == factkind.NotReadyAgain
	}
	hasProbe := d.scenario.Probe.Kind != nil || d.containerProbe != nil
	return (!hasProbe || slices.ContainsFunc(d.log.Ops, succeeded)) && !slices.ContainsFunc(d.log.Facts, overdue)
}

// awaitServersAgain gives the servers the settle time to be ready, unless the supervisor has watched them. The check has only
// one attempt, and the probe may have succeeded without the server that it needs.
func (d *Deployment) awaitServersAgain() error {
	s := d.ownStarter()
	if s.wasReady && !d.policy().Estimates {
		return nil
	}
	s.deadline = d.now().Add(d.scenario.Settle)
	s.latest = s.deadline
	for _, r := range s.system.Roles {
		if !r.Server || !r.ShowsReadiness() && r.Containers == nil {
			continue
		}
		switch err := s.awaitRole(r); {
		case errors.As(err, new(*history.SetupError)): // the check shows whether it needs that server
			return nil
		case err != nil:
			return err
		}
	}
	return nil
}

// startFinalCheck starts the check, with the environment of setup and the volumes of all roles.
func (d *Deployment) startFinalCheck() *finalCheck {
	system, c := d.scenario.System, &finalCheck{}
	role := resolved.Role{Name: finalCheckRole, Command: &resolved.Command{Dir: system.Dir, Env: system.Env, Containers: system.Tools}}
	spec := d.addHost(finalCheckHost)
	spec.Seed, spec.Instance, spec.Name = spec.Seed.Of(finalCheckRole), 1, "check"
	config := d.config(spec, role, d.stepProgram(role, system.Check, place{1, finalCheckHost, d.scenario.Addresses}))
	config.Operator = c
	for _, other := range system.Roles {
		for _, v := range d.volumesOf(other.Name) {
			if !slices.ContainsFunc(config.Volumes, func(old trap.Volume) bool { return old.Path == v.Path || old.Disk == v.Disk }) {
				config.Volumes = append(config.Volumes, v)
			}
		}
	}
	c.mounts = len(config.Volumes) > 0
	c.guest = trap.New(config)
	d.guests, d.roles = append(d.guests, c.guest), append(d.roles, finalCheckRole)
	c.guest.Start()
	return c
}

// warnOfFalseResult is for a check that has succeeded. A database's client exits with 0 whatever a query returns,
// and a script may print its complaint and forget to exit.
func (d *Deployment) warnOfFalseResult(output []string) {
	if i := slices.IndexFunc(output, runchecks.StatesFailure); i >= 0 {
		d.world.Warn(history.Warning{
			Kind: history.ErrorMayBeHidden, Subject: finalCheckRole,
			Message: fmt.Sprintf("the check prints %q, but exits with 0, so it passes", output[i]),
			Remedy:  `make its exit code depend on the result, as in test "$(psql -Atc 'SELECT ...')" = t`,
		})
	}
}
