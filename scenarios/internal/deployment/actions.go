package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// action performs one action of a scenario file.
type action struct {
	spec deploy.Action
	d    *Deployment
	// A command has a host to itself, which no fault selects. So one that hangs holds up no other action.
	host     string
	operator *trap.Guest
	step     *trap.Step // the latest
}

// AddActions lets the clauses of the plan perform the actions of the scenario's file.
func (d *Deployment) AddActions() {
	if d.scenario.System == nil {
		return
	}
	for i, described := range d.scenario.System.Actions {
		a := &action{spec: described, d: d}
		if a.spec.Command != nil {
			a.host = fmt.Sprintf("10.0.6.%d", i+1)
			spec := d.addHost(a.host)
			spec.Name, spec.Seed, spec.Instance = "action "+a.spec.Name, spec.Seed.Of("action").Of(a.spec.Name), 1
			a.operator = d.addOperator(spec, "operator")
		}
		d.sim.DefineAction(a.spec.Kind(), a.perform)
	}
}

// perform implements sim.Action.
func (a *action) perform(server int, succeeded func()) (began bool) {
	switch {
	case server > 0 && a.d.scenario.Servers[server-1].Name != a.spec.Role: // the leader of another role
		return false
	case a.spec.Command == nil:
		if began = a.d.server(server).Signal(a.spec.Signal); began {
			succeeded()
		}
		return began
	case a.step != nil && a.step.Exit == nil:
		return false
	}
	a.d.notify(supervisor.ActedOn, server)
	step := a.operator.RunStep(a.program(server))
	step.Ended = func() {
		a.operator.Explain(fmt.Sprintf("the action %s ends with %v", a.spec.Name, step.Exit))
		if step.Succeeded() {
			succeeded()
		}
	}
	a.step = step
	return true
}

// program returns the action's command, with the environment of the server that it is aimed at.
func (a *action) program(server int) *program.Program {
	d := a.d
	if server == 0 {
		role := resolved.Role{Name: "operator", Command: &resolved.Command{Dir: d.scenario.System.Dir, Env: d.scenario.System.Env, Containers: d.scenario.System.Tools}}
		return d.stepProgram(role, a.spec.Command, place{1, a.host, d.scenario.Addresses})
	}
	target := d.scenario.Servers[server-1]
	return onOperator(d.stepProgram(target.Role, a.spec.Command, place{target.Instance, sim.ServerHost(server), d.scenario.Addresses}))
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
func (d *Deployment) server(n int) *trap.Guest {
	return d.servers[slices.IndexFunc(d.servers, func(g *trap.Guest) bool { return g.Number() == history.ServerAsClient(n) })]
}
