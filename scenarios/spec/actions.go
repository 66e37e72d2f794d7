package spec

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// action is what an operator does while faults happen.
type action struct {
	Name    string `json:"name"`
	Command words  `json:"command,omitempty"`
	Signal  string `json:"signal,omitempty"`
	Role    string `json:"role,omitempty"`
	Target  string `json:"target,omitempty"`
}

// maxActions is more than a hunt can try in their combinations.
const maxActions = 32

// signals has Linux's numbers, on whichever system the file is read.
var signals = map[string]syscall.Signal{"HUP": 1, "INT": 2, "QUIT": 3, "USR1": 10, "USR2": 12, "TERM": 15, "WINCH": 28}

var targets = map[string]fault.Who{"leader": fault.Leader(), "follower": fault.Follower()}

func signalNames() []string { return sorting.Keys(signals) }

func (a action) signal() syscall.Signal {
	return signals[strings.TrimPrefix(strings.ToUpper(a.Signal), "SIG")]
}

// actionsFlaw says what makes no sense about the actions, and at which path. Dir is that of the file.
func (f *File) actionsFlaw(dir string) (path string, err error) {
	switch {
	case len(f.Actions) > 0 && !f.hasServers():
		return "actions", errors.New("they need a role with server: true")
	case len(f.Actions) > maxActions:
		return "actions", fmt.Errorf("there are %d; at most %d are allowed", len(f.Actions), maxActions)
	}
	for i, a := range f.Actions {
		if slices.ContainsFunc(f.Actions[:i], func(other action) bool { return other.Name == a.Name }) {
			return fmt.Sprintf("actions[%d].name", i), fmt.Errorf("there are two actions called %q", a.Name)
		}
		if field, err := f.actionFlaw(a, dir); err != nil {
			return strings.TrimSuffix(fmt.Sprintf("actions[%d].%s", i, field), "."), err
		}
	}
	return "", nil
}

func (f *File) actionFlaw(a action, dir string) (field string, err error) {
	r := f.roleOf(a)
	switch _, known := targets[a.Target]; {
	case a.Name == "":
		return "", errors.New("it needs a name, by which plans refer to it")
	case !plainName.MatchString(a.Name):
		return "name", fmt.Errorf("%q is not a valid name: use lower-case letters, digits and dashes", a.Name)
	case (a.Command == nil) == (a.Signal == ""):
		return "", errors.New("it needs either a command or a signal")
	case a.Signal != "" && a.signal() == 0:
		return "signal", fmt.Errorf("%q is not among %s; servers are killed and paused by the default faults", a.Signal, strings.Join(signalNames(), ", "))
	case a.Target != "" && !known:
		return "target", fmt.Errorf("%q is neither leader nor follower; leave it out for any server of the role", a.Target)
	case a.Role != "" && !r.Server:
		return "role", fmt.Errorf("%q is no role with server: true", a.Role)
	case a.needsRole() && !r.Server:
		return "", errors.New("it needs a role, because the file has several roles of servers")
	}
	if err := stepFlaw(r, a.Command, dir); err != nil {
		return "command", err
	}
	r.Files = nil
	if stepFlaw(r, a.Command, dir) != nil {
		return "command", errors.New("it runs on a host of its own, which lacks the role's files; write the script itself here")
	}
	return "", nil
}

// needsRole reports whether the action is aimed at one server.
func (a action) needsRole() bool {
	namesHost := func(word string) bool {
		return strings.Contains(word, "ZOOBREAK_HOST") || strings.Contains(word, "ZOOBREAK_INSTANCE")
	}
	return a.Signal != "" || a.Target != "" || slices.ContainsFunc(a.Command, namesHost)
}

// roleOf returns the role of servers that an action is aimed at, or one without a name. The only one need not be named.
func (f *File) roleOf(a action) role {
	candidates := slices.DeleteFunc(slices.Clone(f.Roles), func(r role) bool {
		return !r.Server || r.Name != a.Role && (a.Role != "" || !a.needsRole())
	})
	if len(candidates) != 1 {
		return f.tool(nil)
	}
	return candidates[0]
}

func (f *File) deployedActions(dir string) (all []deploy.Action) {
	for _, a := range f.Actions {
		step := f.roleOf(a)
		step.Command = a.Command
		all = append(all, deploy.Action{Name: a.Name, Command: step.convert(dir).Command.Args, Signal: a.signal(), Role: step.Name, Target: targets[a.Target]})
	}
	return all
}

func actionSchema() object {
	var names []string
	for _, name := range signalNames() {
		names = append(names, name, "SIG"+name)
	}
	return object{"type": "object", "additionalProperties": false, "patternProperties": extensions(), "required": []string{"name"}, "properties": object{
		"name":    described("plans and reports call it action.NAME", object{"type": "string", "pattern": plainName.String()}),
		"command": described("a command that runs on a host of its own; ${ZOOBREAK_HOST} is the server that it is aimed at", command()),
		"signal":  described("a signal for the server's main process, in place of a command", oneOf(names)),
		"role":    described("the role of the server that it is aimed at; it can be left out if there is only one", text()),
		"target":  described("which server of the role; the default is any", oneOf(sorting.Keys(targets))),
	}}
}
