package runner

import (
	"errors"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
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
	return s.repeat(check{name: "the ready command of " + name, program: onOperator(p), script: r.ReadyScript, limit: s.policy().CheckLimit})
}

// awaitEnsemble waits until the servers of ZooKeeper have a leader.
func (s *starter) awaitEnsemble(servers int) error {
	elected := func() bool {
		return slices.ContainsFunc(s.Log.Facts, func(f history.Fact) bool { return f.Kind == history.Established && f.Server <= servers })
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
	if !s.scenario.Startup.ProbeServes {
		return s.repeat(check{name: "the ready command", program: s.operatorProgram(s.system.Ready), script: s.system.ReadyScript, limit: s.policy().CheckLimit})
	}
	if s.readiness.failedAlone != nil || !s.readiness.awaited {
		return nil
	}
	others, err := s.plan.Clients, error(nil)
	if s.scenario.Probe.Command == nil {
		others -= s.scenario.drivenRole().Count
	}
	if s.system.Timeout == 0 && (others > 0 || s.scenario.Probe.Command != nil) {
		s.deadline = min(s.deadline, s.Kernel.Now().Add(s.policy().ProbeAlone))
	}
	if probe := s.scenario.Probe; probe.Command != nil {
		p := s.stepProgram(probe, probe.Command.Args, place{1, setupHost, s.scenario.Addresses})
		err = s.repeat(check{name: "the probe", program: p, script: s.system.ProbeScript, limit: s.policy().CheckLimit, unless: s.reported})
	} else {
		err = s.awaitWrite()
	}
	if setup := (*history.SetupError)(nil); errors.As(err, &setup) && setup.Kind == history.NeverReady && others > 0 {
		return probeFailsAlone{setup}
	}
	return err
}

// awaitWrite waits until the system has acknowledged a write of the workload.
func (s *starter) awaitWrite() error {
	failure := errors.New("it has not ended")
	for since := s.Kernel.Now(); !s.hopeless(); {
		ended := false
		s.commands().workload.reader.Write(func(err error) { ended, failure = true, err })
		if err := s.until(func() bool { return ended }); err != nil || failure == nil {
			return err
		}
		if err := s.pause(since); err != nil {
			return err
		}
	}
	e := s.neverReady("the workload's first write fails: "+failure.Error(), nil)
	for _, name := range s.commands().workload.BuiltIn.EmptyVariables() {
		e.Notes = append(e.Notes, "the workload's variable "+name+" is empty or not set")
	}
	return e
}

// awaitReport starts the clients, any of which may report that the set-up is complete, and waits for that.
func (s *starter) awaitReport() error {
	if !s.system.AwaitsReport {
		return nil
	}
	for _, g := range s.guests {
		if !s.scenario.isDriven(g.client) && s.scenario.Clients[g.client-1].Kind != InProcess {
			s.startGuestClient(g)
			s.readiness.early = append(s.readiness.early, g.client)
		}
	}
	if err := s.until(s.reported); err != nil || s.reported() {
		return err
	}
	return s.neverReady("no process has reported setup_complete", nil)
}

func (s *starter) reported() bool {
	return slices.ContainsFunc(s.Log.Facts, func(f history.Fact) bool { return f.Kind == history.SetupCompleted })
}

// check is a program that is repeated on the operator's host until it succeeds.
type check struct {
	name    string
	program *program.Program // nil succeeds at once
	script  *deploy.Script   // of the program, or nil
	limit   time.Duration    // of the first attempt, or 0. It doubles whenever an attempt is killed.
	unless  func() bool      // if set, it can show success between two attempts
}

func (s *starter) repeat(c check) error {
	var failed *trap.Step
	for since := s.Kernel.Now(); c.program != nil && (c.unless == nil || !c.unless()); {
		step, began := s.operator.RunStep(c.program), s.Kernel.Now()
		overdue := func() bool { return c.limit > 0 && s.Kernel.Now().Sub(began) >= c.limit }
		if err := s.until(func() bool { return step.Exit != nil || overdue() }); err != nil {
			return err
		}
		if step.Succeeded() {
			s.warnOfIgnoredFailures(c.script, s.operator)
			return nil
		}
		if step.Exit != nil || failed == nil {
			failed = &trap.Step{Exit: step.Exit, Output: step.Output}
		}
		if s.hopeless() {
			return s.neverReady(c.name, failed)
		}
		if step.Exit == nil { // it may only be slow, so it gets the time back
			s.operator.KillStep()
			s.deadline, c.limit = min(s.deadline.Add(c.limit), s.latest), 2*c.limit
		}
		if err := s.pause(since); err != nil {
			return err
		}
	}
	return nil
}

// pause waits between two attempts.
func (s *starter) pause(since clock.Instant) error {
	return s.wait(s.policy().StartPause.After(s.Kernel.Now().Sub(since)))
}
