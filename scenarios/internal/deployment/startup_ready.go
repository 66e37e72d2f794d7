package deployment

import (
	"errors"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// awaitProcess waits until one process of a role is ready.
func (s *starter) awaitProcess(r deploy.Role, n int) error {
	switch {
	case r.Dependency || r.UnderTest:
		return s.awaitEnsemble(r.Count)
	case r.ReadyAt != nil:
		e := *r.ReadyAt
		if e.Role == r.Name && e.Instance == 0 {
			e.Instance = 1 + slices.Index(s.system.Numbers(r), n)
		}
		return s.awaitEndpoint(e)
	case r.Ready == nil:
		return s.awaitContainer(r, n)
	}
	_, name, p := s.process(r, n, r.Ready)
	return s.awaitCommand(check{name: "the ready command of " + name, program: onOperator(p), script: r.ReadyScript, limit: s.d.policy().CheckLimit})
}

// awaitEnsemble waits until the servers of ZooKeeper have a leader.
func (s *starter) awaitEnsemble(servers int) error {
	elected := func() bool {
		return slices.ContainsFunc(s.d.log.Facts, func(f history.Fact) bool { return f.Kind == history.Established && f.Server <= servers })
	}
	if err := s.until(elected); err != nil || elected() {
		return err
	}
	return s.neverReady("ZooKeeper has no leader", nil)
}

// awaitSystem waits for the file's ready, or else for the probe, or else for a write of the workload.
func (s *starter) awaitSystem() error {
	if e := s.system.ReadyAt; e != nil {
		return s.awaitEndpoint(*e)
	}
	if !s.d.scenario.Startup.ProbeServes {
		return s.awaitCommand(check{name: "the ready command", program: s.operatorProgram(s.system.Ready), script: s.system.ReadyScript, limit: s.d.policy().CheckLimit})
	}
	if s.d.options.FailedAlone != nil || !s.d.AwaitsReadiness() {
		return nil
	}
	others, err := s.d.plan.Clients, error(nil)
	if s.d.scenario.Probe.Command == nil {
		others -= s.d.scenario.DrivenRole().Count
	}
	if s.system.Timeout == 0 && (others > 0 || s.d.scenario.Probe.Command != nil) {
		s.deadline = min(s.deadline, s.d.now().Add(s.d.policy().ProbeAlone))
	}
	if probe := s.d.scenario.Probe; probe.Command != nil {
		p := s.d.stepProgram(probe, probe.Command.Args, place{1, setupHost, s.d.scenario.Addresses})
		err = s.awaitCommand(check{name: "the probe", program: p, script: s.system.ProbeScript, limit: s.d.policy().CheckLimit, unless: s.reported})
	} else {
		err = s.awaitWrite()
	}
	if setup := (*history.SetupError)(nil); errors.As(err, &setup) && setup.Kind == history.NeverReady && others > 0 {
		return ProbeFailsAlone{setup}
	}
	return err
}

// awaitWrite waits until the system has acknowledged a write of the workload.
func (s *starter) awaitWrite() error {
	failure := errors.New("it has not ended")
	write := func(time.Duration) (attemptResult, error) {
		ended := false
		s.d.workload.reader.Write(func(err error) { ended, failure = true, err })
		err := s.until(func() bool { return ended })
		return succeededIf(failure == nil), err
	}
	if !s.hopeless() {
		limits := s.startRetries()
		limits.pausesFirst = true
		if ok, err := s.d.retry(limits, write); ok || err != nil {
			return err
		}
	}
	e := s.neverReady("the workload's first write fails: "+failure.Error(), nil)
	for _, name := range s.d.workload.run.BuiltIn.EmptyVariables() {
		e.Notes = append(e.Notes, "the workload's variable "+name+" is empty or not set")
	}
	return e
}

// awaitReport starts the clients, any of which may report that the set-up is complete, and waits for that.
func (s *starter) awaitReport() error {
	if !s.system.AwaitsReport {
		return nil
	}
	for i, client := range s.d.scenario.Clients {
		if client.Kind == resolved.RealProcess && !s.d.scenario.IsDriven(i+1) {
			s.startClient(i + 1)
		}
	}
	if err := s.until(s.reported); err != nil || s.reported() {
		return err
	}
	return s.neverReady("no process has reported setup_complete", nil)
}

func (s *starter) reported() bool {
	return slices.ContainsFunc(s.d.log.Facts, func(f history.Fact) bool { return f.Kind == history.SetupCompleted })
}

// check is a program that is repeated on the operator's host until it succeeds.
type check struct {
	name    string
	program *program.Program // nil succeeds at once
	script  *deploy.Script   // of the program, or nil
	limit   time.Duration    // of the first attempt, or 0. It doubles whenever an attempt is killed.
	unless  func() bool      // if set, it can show success between two attempts
	failed  *trap.Step       // the last attempt that has exited, or else the first
}

func (s *starter) awaitCommand(c check) error {
	if c.program == nil {
		return nil
	}
	limits := s.startRetries()
	limits.timeout = c.limit
	ok, err := s.d.retry(limits, func(timeout time.Duration) (attemptResult, error) { return s.attemptCommand(&c, timeout) })
	if ok || err != nil {
		return err
	}
	return s.neverReady(c.name, c.failed)
}

func (s *starter) attemptCommand(c *check, timeout time.Duration) (attemptResult, error) {
	if c.unless != nil && c.unless() {
		return attemptSucceeded, nil
	}
	step, began := s.operator.RunStep(c.program), s.d.now()
	overdue := func() bool { return timeout > 0 && s.d.now().Sub(began) >= timeout }
	if err := s.until(func() bool { return step.Exit != nil || overdue() }); err != nil {
		return attemptFailed, err
	}
	if step.Succeeded() {
		s.d.warnOfIgnoredFailures(c.script, s.operator)
		return attemptSucceeded, nil
	}
	if step.Exit != nil || c.failed == nil {
		c.failed = &trap.Step{Exit: step.Exit, Output: step.Output}
	}
	if step.Exit != nil || s.hopeless() {
		return attemptFailed, nil
	}
	s.operator.KillStep()
	s.deadline = min(s.deadline.Add(timeout), s.latest) // it may only be slow, so it gets the time back
	return attemptTimedOut, nil
}
