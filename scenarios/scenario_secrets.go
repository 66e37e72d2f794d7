package scenarios

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/container"
)

// Secrets returns those of a scenario, with the ones that a run has found in its arguments. Either may be nil.
func Secrets(s *Scenario, out *outcome.Outcome) *secret.Set {
	if s == nil {
		return nil
	}
	if out == nil {
		return s.secrets()
	}
	var found []string
	texts := s.argumentTexts()
	for _, role := range sorting.Keys(out.Masked) {
		for _, span := range out.Masked[role] {
			if 0 <= span[0] && span[0] < span[1] && span[1] <= len(texts[role]) { // the outcome may be from a file
				found = append(found, texts[role][span[0]:span[1]])
			}
		}
	}
	return s.secrets().With(found)
}

// CommandsOf is Scenario.Commands for the record of a run.
func CommandsOf(s *Scenario, out *outcome.Outcome) []outcome.Command {
	all := s.Commands()
	for i := range all {
		all[i].Args = Secrets(s, out).Mask().Words(all[i].Args)
	}
	return all
}

// argumentTexts returns the value of resolved.Scenario.Arguments.
func (s *Scenario) argumentTexts() map[string]string {
	if s.System == nil {
		return nil
	}
	texts := map[string]string{}
	for _, r := range s.commandRoles() {
		texts[r.Name] = strings.Join(slices.Concat(r.Command.Args, r.Command.Env), "\x00")
	}
	return texts
}

// MaskSignature masks a pattern, or a signature that an earlier release has stored. The result matches the same findings, by
// their aliases.
func MaskSignature(s *Scenario, signature string) string {
	rule, _, hasMore := strings.Cut(signature, ": ")
	if !hasMore {
		return signature
	}
	return rule + s.secrets().Mask().Text(signature[len(rule):])
}

// secrets returns those that are known before a run. Any role may learn a secret from another, so one set covers them all.
func (s *Scenario) secrets() *secret.Set {
	if !s.HasGuests() {
		return nil
	}
	given := givenValues{public: []string{s.Name}}
	isGoTest := s.HasGoProcesses()
	if isGoTest || s.HasInProcessGuests() {
		given.values = secret.FromProcess()
	}
	for _, r := range s.commandVersions() {
		c := *r.Command
		if isGoTest && slices.ContainsFunc(s.Roles, func(client Role) bool { return client.Command == r.Command }) {
			c.Env = nil // a copy of this process's, which the user has not written
		}
		given.add(r.Name, c)
	}
	if system := s.System; system != nil {
		given.values = append(given.values, system.Written...)
		given.add("setup", Command{Env: system.Env, Containers: system.Tools})
		for _, r := range system.Roles {
			if r.Task != nil {
				given.add(r.Name, Command{Args: r.Task.Args, Env: r.Task.Env, Files: r.Task.Files, Containers: r.Containers})
			}
		}
	}
	return secret.NewSet(given.values, given.public)
}

// givenValues collects the arguments of secret.NewSet.
type givenValues struct {
	values []secret.Value
	public []string
}

func (g *givenValues) add(role string, c Command) {
	g.public = append(g.public, role)
	g.values = append(append(g.values, secret.FromCommand(c.Args)), secret.FromEnvironment(c.Env)...)
	for _, name := range sorting.Keys(c.Files) {
		g.values = append(g.values, secret.Value{Text: c.Files[name], Source: secret.Written})
	}
	for _, spec := range c.Containers {
		g.addContainer(spec)
	}
}

func (g *givenValues) addContainer(c *container.Spec) {
	g.add(c.Name, Command{Args: c.Args, Env: c.Env, Files: c.Files})
	g.values = append(g.values, c.Secrets...)
	if c.Health != nil {
		g.values = append(g.values, secret.FromCommand(c.Health.Args))
	}
}
