package scenarios

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// Command is a program that runs as a real process, on linux/amd64 or linux/arm64. It needs no tier B. It declares what it does by printing
// lines that begin with "zoobreak: ". See docs/programs.md.
//
// Its environment has ZOOBREAK_ROLE, ZOOBREAK_INSTANCE (from 1) and ZOOBREAK_HOST (its address); ZOOBREAK_DIR if it has
// a disk; and ZOOKEEPER (the connect string) in a world with ZooKeeper. ${NAME} stands for one of these in Args, Env and Files.
type Command struct {
	Args []string // the first is looked up in PATH
	// Env has entries NAME=VALUE, or NAME to pass on that variable of this process. Of the others a program gets only
	// those by which runtimes find their libraries, such as PATH and CLASSPATH.
	Env []string
	// Dir is the working directory: by default the current one. An absolute one that the real machine lacks is made.
	Dir string
	// Files exist before the first start. A relative key is a path below /simdisk, where the file is synced. A file with
	// any other absolute path counts as installed, and needs no disk. One that begins with #! is executable.
	Files map[string]string
	// Patterns make declarations of the output of a program that cannot be changed.
	Patterns []Pattern
	// Finish says whether a client must exit with 0 by itself, within two minutes after the faults, and gets no SIGTERM.
	// If it is nil, only test runners must, such as pytest.
	Finish *bool
	// Previous is the version that is in production today. Some runs start on it, and upgrade the role: see docs/deploys.md.
	// The role's own Patterns and Finish hold for it too.
	Previous *Command `json:",omitempty"`
	// Containers are those of a role that has an image. Package spec sets them.
	Containers container.Group `json:"-"`
}

// Pattern turns each line of output that matches a regular expression into a declaration, such as "leads $1".
type Pattern struct{ Match, Declare string }

// probeRole returns the role of a probe that is a command.
func (s *Service) probeRole() Role { return Role{Name: "probe", Count: 1, Command: s.ProbeCommand} }

// commandRoles returns the roles whose processes are real ones.
func (s *Scenario) commandRoles() []Role {
	service := s.service()
	all := slices.Concat(service.Roles, s.Roles, []Role{service.probeRole()})
	return slices.DeleteFunc(all, func(r Role) bool { return r.Command == nil })
}

func (s *Scenario) runsJava() bool {
	return slices.ContainsFunc(s.commandRoles(), func(r Role) bool {
		return r.Command != nil && len(r.Command.Args) > 0 && filepath.Base(r.Command.Args[0]) == "java"
	})
}

// admitCommands says why the scenario's commands cannot run, if they cannot.
func (s *Scenario) admitCommands() error {
	if service := s.service(); service.ProbeCommand != nil && service.GuestProbe != nil {
		return fmt.Errorf("the probe of %s is both a function and a command", service.Name)
	}
	for _, r := range s.commandVersions() {
		if err := r.Validate(); err != nil {
			return err
		}
		isClient := slices.ContainsFunc(s.Roles, func(c Role) bool { return c.Name == r.Name })
		if finish := r.Command.Finish; finish != nil && *finish && !isClient {
			return fmt.Errorf("role %q: only a client can be required to finish", r.Name)
		}
	}
	return nil
}

// Validate says what is wrong with the name and the Command of the role, or why it cannot run on this machine.
func (r Role) Validate() error {
	switch {
	case r.Command == nil || r.validateName() != nil:
		return r.validateName()
	case r.Run != nil || r.RunOps != nil:
		return fmt.Errorf("role %q has both a Command and a function to run", r.Name)
	case !trap.OnlyPlain && trap.Available() != nil:
		return trap.Available()
	}
	if _, err := deployment.Program(r.forRunner()); err != nil {
		return fmt.Errorf("role %q: %w", r.Name, err)
	}
	return nil
}

// Commands identifies the programs that the scenario runs as real processes. It reads their files, and masks secrets.
func (s *Scenario) Commands() (all []outcome.Command) {
	own := len(s.commandRoles())
	for i, r := range s.commandVersions() {
		c := outcome.Command{Role: r.Name, Args: s.secrets().Mask().Words(r.Command.Containers.Of(1).Shown(r.Command.Args))}
		if i >= own {
			c.Role += " (previous)"
		}
		if p, err := deployment.Program(r.forRunner()); err == nil {
			for _, f := range p.Identify() {
				c.Files = append(c.Files, outcome.FileSum{Name: f.Name, SHA256: f.Sum})
			}
		}
		all = append(all, c)
	}
	return all
}

// finishingRoles returns the names of the client roles that must finish in a new plan.
func (s *Scenario) finishingRoles() (names []string) {
	for _, r := range s.Roles {
		if r.Command != nil && r.FinishesByDefault() {
			names = append(names, r.Name)
		}
	}
	return names
}

// FinishesByDefault reports whether a client with this Command must exit by itself in a new plan.
func (r Role) FinishesByDefault() bool {
	if r.Command.Finish != nil {
		return *r.Command.Finish
	}
	p, err := deployment.Program(r.forRunner())
	return err == nil && p.IsTestRunner()
}

// mustFinish reports whether the clients of a role must exit by themselves. A plan keeps the ending that it was
// drawn with, unless the role asks for one.
func (p *Plan) mustFinish(r Role) bool {
	if r.Command.Finish != nil {
		return *r.Command.Finish
	}
	return slices.Contains(p.Finish, r.Name)
}
