package runner

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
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

// runFinalCheck runs the file's check, once the clients have ended. It is left out if the system has not recovered, which is
// a finding already.
func (w *world) runFinalCheck() error {
	if s := w.scenario.System; s == nil || s.Check == nil || !w.recovered() {
		return nil
	}
	if err := w.awaitServersAgain(); err != nil || w.Kernel.Stopped() {
		return err
	}
	since, limit := w.Kernel.Now(), max(exitPatience, w.scenario.Settle)
	c := w.startFinalCheck()
	for !c.ended && w.Kernel.Now().Sub(since) < limit {
		if err := w.pass(w.policy().Poll); err != nil || w.Kernel.Stopped() {
			return err
		}
	}
	switch {
	case !c.ended:
		c.guest.End()
		c.failure = &history.ProcessFailure{Kind: history.Hung, Message: fmt.Sprintf("it has not ended after %v", limit)}
	case c.failure == nil:
		w.warnOfIgnoredFailures(w.scenario.System.CheckScript, c.guest)
		w.warnOfFalseResult(c.output)
	case cannotRun(c.failure):
		return &history.SetupError{Kind: history.CannotStart, Process: "the check", Cause: "cannot run a command: it ends with " + c.failure.Exit, Output: c.output}
	}
	if watched := w.claims.deliveries != nil; watched && !w.claims.checkHadTraffic && !c.mounts {
		w.warn(runchecks.UnconnectedCheck())
	}
	w.Log.Fact(history.Fact{Kind: history.FinalCheckEnded, At: w.Kernel.Now(), Guest: &history.Guest{Since: since, Failure: c.failure}})
	return nil
}

// cannotRun reports whether a shell has not found a command, or could not execute it.
func cannotRun(f *history.ProcessFailure) bool {
	return f.Exit == trap.Exit{Code: 126}.String() || f.Exit == trap.Exit{Code: 127}.String()
}

// recovered reports whether the probe has succeeded in time, if there is one, and no server is missing.
func (w *world) recovered() bool {
	succeeded := func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK }
	overdue := func(f history.Fact) bool {
		return f.Kind == history.RecoveryOverdue || f.Kind == factkind.NotReadyAgain
	}
	return (w.guestProbe == nil || slices.ContainsFunc(w.Log.Ops, succeeded)) && !slices.ContainsFunc(w.Log.Facts, overdue)
}

// awaitServersAgain gives the servers the settle time to be ready, unless the supervisor has watched them. The check has only
// one attempt, and the probe may have succeeded without the server that it needs.
func (w *world) awaitServersAgain() error {
	s := w.ownStarter()
	if s.wasReady && !w.policy().Estimates {
		return nil
	}
	s.deadline = w.Kernel.Now().Add(w.scenario.Settle)
	s.latest = s.deadline
	for _, r := range s.system.Roles {
		if !r.Server || !r.ShowsReadiness() && r.Containers == nil {
			continue
		}
		switch err := s.awaitRole(r); {
		case errors.Is(err, errStopped), errors.As(err, new(*history.SetupError)): // the check shows whether it needs that server
			return nil
		case err != nil:
			return err
		}
	}
	return nil
}

// startFinalCheck starts the check, with the environment of setup and the volumes of all roles.
func (w *world) startFinalCheck() *finalCheck {
	system, r, c := w.scenario.System, w.commands(), &finalCheck{}
	role := Role{Name: finalCheckRole, Command: &Command{Dir: system.Dir, Env: system.Env, Containers: system.Tools}}
	spec := w.guestSpec(runchecks.ProbeClient, w.AddMachine(finalCheckHost))
	spec.Seed, spec.Instance, spec.Name = spec.Seed.Of(finalCheckRole), 1, "check"
	config := r.config(spec, role, w.stepProgram(role, system.Check, place{1, finalCheckHost, w.scenario.Addresses}))
	config.Operator = c
	for _, other := range system.Roles {
		for _, v := range w.volumesOf(other.Name) {
			if !slices.ContainsFunc(config.Volumes, func(old trap.Volume) bool { return old.Path == v.Path || old.Disk == v.Disk }) {
				config.Volumes = append(config.Volumes, v)
			}
		}
	}
	c.mounts = len(config.Volumes) > 0
	c.guest = trap.New(config)
	r.guests, r.roles = append(r.guests, c.guest), append(r.roles, finalCheckRole)
	c.guest.Start()
	return c
}

// warnOfFalseResult is for a check that has succeeded. A database's client exits with 0 whatever a query returns,
// and a script may print its complaint and forget to exit.
func (w *world) warnOfFalseResult(output []string) {
	if i := slices.IndexFunc(output, runchecks.StatesFailure); i >= 0 {
		w.warn(history.Warning{
			Kind: history.ErrorMayBeHidden, Subject: finalCheckRole,
			Message: fmt.Sprintf("the check prints %q, but exits with 0, so it passes", output[i]),
			Remedy:  `make its exit code depend on the result, as in test "$(psql -Atc 'SELECT ...')" = t`,
		})
	}
}
