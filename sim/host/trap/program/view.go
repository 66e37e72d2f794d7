package program

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Simulated returns the program with the paths that its host has. Only Dir stays a real path.
func (p *Program) Simulated() *Program {
	v := p.View
	if v == nil || p.Container != nil {
		return p
	}
	s := *p
	s.Path, s.WorkDir, s.Args, s.Env = v.Simulated(p.Path), v.Simulated(p.WorkDir), nil, nil
	for _, arg := range p.Args {
		s.Args = append(s.Args, v.SimulatedText(arg))
	}
	for _, entry := range p.Env {
		s.Env = append(s.Env, p.simulatedVariable(entry))
	}
	switch name := p.Args[0]; {
	case path.IsAbs(name) || p.ownFile(p.Path) != "":
	case strings.Contains(name, "/"):
		s.Path = path.Join(v.Simulated(p.Dir), name)
	case slices.Contains(s.Env, "PATH="+v.SearchPath()):
		s.Path = v.Simulated(path.Join(realPath(path.Dir(p.Path)), name))
		if v.Link(path.Join(view.Commands, name)) != "" { // Python looks for its virtual environment beside that path
			s.Args[0] = s.Path
		}
	}
	return &s
}

func (p *Program) simulatedVariable(entry string) string {
	if entry == "PATH="+p.View.SearchPath() {
		return entry
	}
	name, _, _ := strings.Cut(entry, "=")
	if slices.Contains(inherited, name) {
		return p.View.SimulatedPaths(entry)
	}
	return p.View.SimulatedText(entry)
}

// fixVariables gives HOME and PATH their fixed values, unless the role declares them.
func (t Template) fixVariables(env map[string]string) {
	if t.View == nil || t.Container != nil {
		return
	}
	declares := func(name string) bool {
		return slices.ContainsFunc(t.Env, func(entry string) bool { return strings.HasPrefix(entry+"=", name+"=") })
	}
	if !declares("HOME") {
		env["HOME"] = view.Home
	}
	if !declares("PATH") {
		env["PATH"] = t.View.SearchPath()
	}
}
