package deploy

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Action is something that an operator does while faults happen: a command, or a signal to a server. In a plan it is a
// fault of its own kind, so it shrinks, replays and is counted as one.
type Action struct {
	Name    string
	Command []string
	Signal  syscall.Signal
	Role    string    // of the servers that it is aimed at; empty for a command about the whole system
	Target  fault.Who // the leader or a follower; unset for any server of the role
}

// Kind returns the kind of its clauses.
func (a Action) Kind() fault.Kind { return fault.Kind(history.ActionPrefix + a.Name) }

// Action returns the action whose clauses have the kind. The system may be nil.
func (s *System) Action(kind fault.Kind) (Action, bool) {
	if s == nil {
		return Action{}, false
	}
	i := slices.IndexFunc(s.Actions, func(a Action) bool { return a.Kind() == kind })
	if i < 0 {
		return Action{}, false
	}
	return s.Actions[i], true
}

// RoleNamed returns the role with a name, or the zero Role.
func (s *System) RoleNamed(name string) Role {
	if i := slices.IndexFunc(s.Roles, func(r Role) bool { return r.Name == name }); i >= 0 {
		return s.Roles[i]
	}
	return Role{}
}

// AdmitAction says why the system cannot perform a clause whose kind names an action, if it cannot. The system may be nil.
func (s *System) AdmitAction(c fault.Clause) error {
	a, known := s.Action(c.Kind)
	if !known {
		return fmt.Errorf("the scenario has no action called %q", strings.TrimPrefix(string(c.Kind), history.ActionPrefix))
	}
	ofRole := c.Who == fault.Server(c.Who.Index) && slices.Contains(s.Numbers(s.RoleNamed(a.Role)), c.Who.Index)
	switch {
	case c != fault.Clause{Kind: c.Kind, Who: c.Who, At: c.At, On: c.On, Of: c.Of, Nth: c.Nth, Pattern: c.Pattern}:
		return errors.New("an action has a time, a trigger and a target, and no length or other parameter")
	case a.Role == "" && c.Who != fault.Servers():
		return fmt.Errorf("the action %s has no role, so its target must be servers", a.Name)
	case a.Role != "" && !ofRole && !slices.Contains([]fault.Who{fault.Leader(), fault.Follower(), fault.It()}, c.Who):
		return fmt.Errorf("the target of the action %s must be leader, follower, it, or a server of the role %s", a.Name, a.Role)
	}
	return nil
}

// TargetsOf returns the targets that a drawn clause of the action may have.
func (s *System) TargetsOf(a Action) (all []fault.Who) {
	switch {
	case a.Role == "":
		return []fault.Who{fault.Servers()}
	case a.Target != fault.Who{}:
		return []fault.Who{a.Target}
	}
	for _, server := range s.Numbers(s.RoleNamed(a.Role)) {
		all = append(all, fault.Server(server))
	}
	return all
}
