package deployment

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// A control run shows whether a ready workload can fail at all. It writes, and then does what no store survives: it erases every
// server that faults may hit, and sets the system up again. If the final read still has every value, no hunt can show a lost write.

// EraseData takes the place of the end of a run. Its result is a warning, or none. InGo erases the servers and makes the
// final read if the workload is in Go.
func (d *Deployment) EraseData(inGo func() error) {
	if d.claims.run.Kind == "" || !d.scenario.Kinds.Controlled() {
		return
	}
	d.claims.run.Rules.ShortFinalRead, d.claims.run.Rules.FinalReadAtOneServer = true, true
	d.sim.Heal()
	erase := inGo
	if d.workloadProgram() != nil {
		erase = (&eraser{d: d, starter: d.ownStarter()}).run
	}
	err := erase()
	if errors.Is(err, errNothingToLose) {
		return
	}
	lost := "a lost write"
	if d.claims.run.Kind == workload.Jobs {
		lost = "a lost job"
	}
	if failure := d.finalReadFailure(errors.Join(d.failure, err)); failure != "" {
		d.world.Warn(history.Warning{
			Kind: warnings.LossUnproven.Kind, Subject: warnings.LossUnproven.Subject,
			Message: "it was not established that this test can show " + lost + ": with emptied disks the system did not come back: " + failure,
			Remedy:  "make init and setup work on empty disks, or check the test with a configuration that is known to lose data",
		})
	} else if losses := d.claims.run.Losses(d.log.Ops); len(losses.Missing) == 0 && len(losses.Acknowledged) > 1 {
		why, remedy := d.whyDataSurvives()
		d.world.Warn(history.Warning{
			Kind: history.CannotShowLoss, Remedy: remedy,
			Message: "this test cannot show " + lost + ": its data outlives emptying the disks of all servers that faults hit; " + why,
		})
	}
}

// errNothingToLose ends a control run that has no acknowledged value in the servers.
var errNothingToLose = errors.New("the servers have nothing to lose")

// finalReadFailure says why the final read has not succeeded, or returns "". Err is what went wrong before it, if anything.
func (d *Deployment) finalReadFailure(err error) string {
	failure := "the final read did not end"
	for _, op := range d.log.Ops {
		switch {
		case op.Kind == history.Probe && op.Status == history.OK:
			return ""
		case op.Kind == history.Probe && op.Error != "":
			failure = "the final read fails at " + op.Error
		}
	}
	if setup := (*history.SetupError)(nil); errors.As(err, &setup) {
		return setup.What()
	}
	return failure
}

// eraser is the control run of a scenario file.
type eraser struct {
	d       *Deployment
	starter *starter
	allowed time.Duration // for each part
	held    []*trap.Guest // workers that are kept from doing the last jobs
	failure error         // of the first step of the second start that has failed
}

func (e *eraser) run() error {
	e.allowed = e.d.scenario.Settle + 2*e.d.sim.ArmedAt().Sub(0)
	if err := e.fill(); err != nil {
		return err
	}
	for _, r := range e.starter.system.Roles {
		for _, n := range e.erasedProcesses(r) {
			e.d.sim.Erase(n)
			if g := e.guestOf(history.ServerAsClient(n)); g != nil {
				g.InstallFiles()
			}
		}
	}
	if err := e.startAgain(); err != nil {
		return err
	}
	if err := e.read(); err != nil {
		return err
	}
	return e.failure
}

func (e *eraser) erasedProcesses(r deploy.Role) []int {
	if !r.Server || r.Spared {
		return nil
	}
	return e.starter.system.Numbers(r)
}

func (e *eraser) guestOf(client int) *trap.Guest {
	all := e.d.guests
	if i := slices.IndexFunc(all, func(g *trap.Guest) bool { return g.Number() == client }); i >= 0 {
		return all[i]
	}
	return nil
}

// renew gives the next part its time.
func (e *eraser) renew() {
	e.starter.deadline = e.d.now().Add(e.allowed)
	e.starter.latest = e.starter.deadline
}

// fill leaves a value in the servers. For jobs, a first one shows who the workers are, and these are then stopped.
func (e *eraser) fill() error {
	e.renew()
	if e.d.claims.run.Kind == workload.Jobs {
		if err := e.holdWorkers(); err != nil {
			return err
		}
	}
	if e.starter.awaitWrite() != nil {
		return errNothingToLose
	}
	done := len(e.jobsDone())
	if err := e.d.world.Pass(time.Second); err != nil { // so that it reaches the roles behind the one that was called
		return err
	}
	if len(e.jobsDone()) > done {
		return errNothingToLose
	}
	return nil
}

func (e *eraser) jobsDone() []history.Op {
	return slices.DeleteFunc(slices.Clone(e.d.log.Ops), func(op history.Op) bool { return !opname.Is(&op, opname.Done) })
}

func (e *eraser) holdWorkers() error {
	isDone := func(op history.Op) bool { return opname.Is(&op, opname.Done) }
	if e.starter.awaitWrite() != nil || e.starter.until(func() bool { return slices.ContainsFunc(e.d.log.Ops, isDone) }) != nil || e.d.world.Pass(time.Second) != nil {
		return errNothingToLose
	}
	for _, op := range e.jobsDone() {
		role := e.d.roleOf(e.guestOf(op.Client))
		if role == e.d.workload.run.Servers || e.testsOnlyWorkers(role) {
			return errNothingToLose
		}
		for i, g := range e.d.guests {
			if e.d.roles[i] == role && g.Alive() {
				g.End()
				e.held = append(e.held, g)
			}
		}
	}
	return nil
}

// testsOnlyWorkers reports whether faults hit a role of workers, and spare all other servers. Such a test can fail although
// its broker keeps everything, because a worker that is killed can lose the job that it holds.
func (e *eraser) testsOnlyWorkers(role string) bool {
	exposed := slices.DeleteFunc(slices.Clone(e.starter.system.Roles), func(r deploy.Role) bool { return e.erasedProcesses(r) == nil })
	return len(exposed) == 1 && exposed[0].Name == role
}

// tolerate notes the failure of a step, which need not keep the system from working: what it was to make may have survived.
func (e *eraser) tolerate(err error) error {
	if setup := (*history.SetupError)(nil); !errors.As(err, &setup) {
		return err
	}
	if e.failure == nil {
		e.failure = err
	}
	return nil
}

// startAgain starts the erased servers in their order, with their init steps and the roles that run once.
func (e *eraser) startAgain() error {
	e.renew()
	stages, _ := e.starter.system.Stages()
	for _, stage := range stages {
		stage = slices.DeleteFunc(slices.Clone(stage), func(r deploy.Role) bool { return r.Task == nil && e.erasedProcesses(r) == nil })
		for i, r := range stage {
			if len(r.Volumes) == 0 {
				continue
			}
			stage[i].Init = nil // it may refuse a volume that has data, which must not keep the role from starting
			if err := e.tolerate(e.starter.initialize(r, e.starter.system.Numbers(r)...)); err != nil {
				return err
			}
		}
		if err := e.tolerate(e.starter.startStage(stage)); err != nil {
			return err
		}
	}
	for _, g := range e.held {
		if !g.Alive() {
			g.Start()
		}
	}
	return nil
}

// read runs the setup command and the final read. If anything has survived, the read is tried first: setup might clear the data.
func (e *eraser) read() error {
	const attempts = 4
	reader := e.d.workload.reader
	survives := slices.ContainsFunc(e.starter.system.Roles, func(r deploy.Role) bool { return len(r.Volumes) > 0 || r.Server && r.Spared })
	if e.renew(); survives {
		reader.Start()
		if err := e.starter.until(func() bool { return !reader.Alive() || reader.Failures() >= attempts }); err != nil || !reader.Alive() {
			return err
		}
	}
	e.renew()
	if err := e.tolerate(e.starter.awaitCommand(check{name: "the setup command", program: e.starter.operatorProgram(e.starter.system.Setup)})); err != nil {
		return err
	}
	if e.renew(); !survives {
		reader.Start()
	}
	return e.starter.until(func() bool { return !reader.Alive() })
}

// whyDataSurvives returns the likely reason, and what to do about it.
func (d *Deployment) whyDataSurvives() (why, remedy string) {
	if d.scenario.System == nil {
		return "it is kept outside them, as in a variable or with zootest.Shared", "keep the data in p.Dir(), in a role with a Disk"
	}
	var volumes, spared []string
	reached := false
	for _, r := range d.scenario.System.Roles {
		for _, v := range r.Volumes {
			volumes = append(volumes, fmt.Sprintf("the volume %s of %s", v.Name, r.Name))
		}
		if r.Server && r.Spared {
			spared = append(spared, "the spared role "+r.Name)
		}
		reached = reached || r.Server && slices.ContainsFunc(d.scenario.System.Numbers(r), d.claims.reached)
	}
	switch {
	case !reached:
		return "the calls never reach the servers", "make the calls use $HOST, or the host of each request; a role that stores the data needs server: true"
	case len(volumes) > 0:
		return "it is on " + strings.Join(slices.Concat(volumes, spared), " or ") + ", which no power loss reaches", `give the role "disk: true", and keep its data in /simdisk`
	case len(spared) > 0:
		return "it is on " + strings.Join(spared, " or "), "let faults hit the role that stores the data, unless only availability is to be tested"
	}
	return "a role that is no server keeps it", "give the role that stores the data server: true"
}

// reached reports whether the bytes of any call have reached a server.
func (c *claims) reached(server int) bool {
	return slices.ContainsFunc(c.deliveries[resolved.ProbeHost], func(d delivery) bool { return d.to == sim.ServerHost(server) })
}
