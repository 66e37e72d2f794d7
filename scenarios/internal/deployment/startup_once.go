package deployment

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// taskHost returns the machine of a role that runs once. No fault selects it.
func taskHost(system *deploy.System, role string) string {
	return fmt.Sprint("10.0.4.", 1+slices.IndexFunc(system.Roles, func(r deploy.Role) bool { return r.Name == role }))
}

// taskNames returns the names of those machines, and of the final check's. A program may look up its own.
func (d *Deployment) taskNames() (groups []socket.Group) {
	if d.scenario.System == nil {
		return nil
	}
	for _, r := range d.scenario.System.Roles {
		if r.Task != nil {
			groups = append(groups, socket.Group{All: r.Name, Each: r.Name, Hosts: []string{taskHost(d.scenario.System, r.Name)}})
		}
	}
	if d.scenario.System.Check != nil {
		groups = append(groups, socket.Group{Each: finalCheckRole, Hosts: []string{finalCheckHost}})
	}
	return groups
}

// startTask starts the command of a role that runs once, on a host of its own.
func (s *starter) startTask(r deploy.Role) {
	t, host := r.Task, taskHost(s.system, r.Name)
	role := resolved.Role{Name: r.Name, Disk: t.Disk, Command: &resolved.Command{Env: t.Env, Dir: t.Dir, Files: t.Files, Containers: r.Containers}}
	p := s.d.stepProgram(role, t.Args, place{1, host, s.d.scenario.Addresses})
	if s.tasks[r.Name] != nil { // the servers have been erased
		s.tasks[r.Name] = s.d.guests[slices.Index(s.d.roles, r.Name)].RunStep(p)
		return
	}
	m := s.d.sim.AddMachine(host)
	spec := s.d.world.SpecOf(m)
	spec.Seed, spec.Instance, spec.Name = spec.Seed.Of("once").Of(r.Name), 1, r.Name
	if t.Disk {
		spec.Disk = s.d.sim.AddGuestDisk(m, true)
	}
	g := trap.New(s.d.config(spec, role, p))
	s.d.guests, s.d.roles = append(s.d.guests, g), append(s.d.roles, r.Name)
	s.tasks[r.Name] = g.RunStep(p)
}

// awaitTask waits until that command has exited with 0.
func (s *starter) awaitTask(r deploy.Role) error {
	if err := s.awaitAttempts(r); err != nil {
		return err
	}
	step := s.tasks[r.Name]
	if step.Succeeded() {
		s.d.warnOfIgnoredFailures(r.TaskScript, s.d.guests[slices.Index(s.d.roles, r.Name)])
		return nil
	}
	e := s.neverReady("the role "+r.Name+", which runs once,", step)
	if step.Exit != nil {
		e.Notes = append(e.Notes, s.unreadyDependencies(r)...)
	}
	return e
}

// awaitAttempts waits for the exit of a role that runs once. Only a restart policy says that it is safe to repeat after an error.
func (s *starter) awaitAttempts(r deploy.Role) error {
	c, attempts, limits := r.Containers.Of(1), 0, s.startRetries()
	limits.pausesFirst = true
	_, err := s.d.retry(limits, func(time.Duration) (attemptResult, error) {
		if attempts++; attempts > 1 {
			s.startTask(r)
		}
		step := s.tasks[r.Name]
		err := s.until(func() bool { return step.Exit != nil })
		isLast := step.Succeeded() || c == nil || !c.Retries
		if !isLast && c.MaxRetries > 0 && !s.d.plan.Rules.LaxCallsAndCompose {
			isLast = attempts > c.MaxRetries
		}
		return succeededIf(isLast), err
	})
	return err
}

// unreadyDependencies names the roles that may still have been starting when a role began.
func (s *starter) unreadyDependencies(r deploy.Role) (notes []string) {
	for _, needed := range s.system.Roles {
		builtIn := needed.Dependency || needed.UnderTest
		if slices.Contains(r.DependsOn, needed.Name) && !needed.ShowsReadiness() && !builtIn && needed.Containers == nil {
			notes = append(notes, fmt.Sprintf("%s has no ready, so %s started half a second after it", needed.Name, r.Name))
		}
	}
	return notes
}
