package runner

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/supervisor"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
)

// action performs one action of a scenario file.
type action struct {
	deploy.Action
	w *world
	// A command has a host to itself, which no fault selects. So one that hangs holds up no other action.
	host     string
	operator *trap.Guest
	step     *trap.Step // the latest
}

// addActions lets the clauses of the plan perform the actions of the scenario's file.
func (w *world) addActions() {
	if w.scenario.System == nil {
		return
	}
	for i, described := range w.scenario.System.Actions {
		a := &action{Action: described, w: w}
		if a.Command != nil {
			a.host = fmt.Sprintf("10.0.6.%d", i+1)
			spec := w.guestSpec(runchecks.ProbeClient, w.AddMachine(a.host))
			spec.Name, spec.Seed, spec.Instance = "action "+a.Name, spec.Seed.Of("action").Of(a.Name), 1
			a.operator = w.commands().addOperator(spec, "operator")
		}
		w.DefineAction(a.Kind(), a.perform)
	}
}

// perform implements sim.Action.
func (a *action) perform(server int, succeeded func()) (began bool) {
	switch {
	case server > 0 && a.w.scenario.Servers[server-1].Name != a.Role: // the leader of another role
		return false
	case a.Command == nil:
		if began = a.w.commands().server(server).Signal(a.Signal); began {
			succeeded()
		}
		return began
	case a.step != nil && a.step.Exit == nil:
		return false
	}
	a.w.notify(supervisor.ActedOn, server)
	step := a.operator.RunStep(a.program(server))
	step.Ended = func() {
		a.operator.Explain(fmt.Sprintf("the action %s ends with %v", a.Name, step.Exit))
		if step.Succeeded() {
			succeeded()
		}
	}
	a.step = step
	return true
}

// program returns the action's command, with the environment of the server that it is aimed at.
func (a *action) program(server int) *program.Program {
	w := a.w
	if server == 0 {
		role := Role{Name: "operator", Command: &Command{Dir: w.scenario.System.Dir, Env: w.scenario.System.Env, Containers: w.scenario.System.Tools}}
		return w.stepProgram(role, a.Command, place{1, a.host, w.scenario.Addresses})
	}
	target := w.scenario.Servers[server-1]
	return onOperator(w.stepProgram(target.Role, a.Command, place{target.Instance, sim.ServerHost(server), w.scenario.Addresses}))
}

// onOperator adapts a program of a role to an operator's host, which has no disk.
func onOperator(p *program.Program) *program.Program {
	if p.WorkDir == program.DiskDir && p.Container != nil {
		p.WorkDir = "/"
	} else if p.WorkDir == program.DiskDir {
		p.WorkDir = p.Dir
	}
	return p
}

// server returns the guest of a server that is a real process.
func (r *commandRuntime) server(n int) *trap.Guest {
	return r.servers[slices.IndexFunc(r.servers, func(g *trap.Guest) bool { return g.Number() == history.ServerAsClient(n) })]
}
