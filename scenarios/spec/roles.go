package spec

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// system is the part of a file that describes programs. It is not exported: Go programs use scenarios.Role.
type system struct {
	Roles          []role   `json:"roles,omitempty"`
	Probe          words    `json:"probe,omitempty"`   // a command that succeeds if the servers work
	Check          words    `json:"check,omitempty"`   // a command that succeeds if their data is right after the faults
	Checker        words    `json:"checker,omitempty"` // a command outside the simulation that has properties of the tree
	With           []string `json:"with,omitempty"`    // faults that are not drawn by default
	Writes         []string `json:"writes,omitempty"`
	WritesChildren []string `json:"writes_children,omitempty"`
	Checks         checkSet `json:"checks,omitempty"`
	Date           date     `json:"date,omitzero"`

	startup
	images
	Workload *readyWorkload `json:"workload,omitempty"`
	Actions  []action       `json:"actions,omitempty"`
}

type role struct {
	Name     string             `json:"name"`
	Server   bool               `json:"server,omitempty"`
	Count    *int               `json:"count,omitempty"`
	Command  words              `json:"command,omitempty"`
	Env      environment        `json:"env,omitempty"`
	Dir      string             `json:"dir,omitempty"`
	Disk     diskMode           `json:"disk,omitempty"`
	Files    map[string]literal `json:"files,omitempty"`
	Patterns []pattern          `json:"patterns,omitempty"`
	Finish   *bool              `json:"finish,omitempty"`
	Volumes  volumes            `json:"volumes,omitempty"`
	Previous *previous          `json:"previous,omitempty"`

	roleStartup
	roleImage

	inGo *scenarios.Role // set if a test has added it; it then has only a name and a count
}

type pattern struct {
	Match   string `json:"match"`
	Declare string `json:"declare"`
}

// literal is text that may be written as a number or a boolean.
type literal string

func (l *literal) UnmarshalJSON(b []byte) error {
	switch b[0] {
	case '"':
		return json.Unmarshal(b, (*string)(l))
	case '[', '{', 'n':
		return errors.New("it must be a text or a number")
	}
	*l = literal(b)
	return nil
}

// words is a command: a list of arguments, or one line. A line that needs a shell gets one.
type words []string

// builtins are the commands that exist only in a shell, and that a whole line may consist of.
var builtins = []string{"exec", "exit", "command", ".", ":", "!"}

// ownVariable matches the variables that are replaced without a shell. A shell around the JVM would cost it its class-data archive.
var ownVariable = regexp.MustCompile(`\$\{(ZOOKEEPER|ZOOBREAK_(INSTANCE|HOST|ROLE|DIR))\}`)

func (w *words) UnmarshalJSON(b []byte) error {
	var line string
	if json.Unmarshal(b, &line) == nil {
		plain := ownVariable.ReplaceAllString(strings.TrimSpace(line), "")
		if *w = strings.Fields(line); strings.ContainsAny(plain, "\n\"'\\$`|&;<>()*?[~#") || len(*w) > 0 && (strings.Contains((*w)[0], "=") || slices.Contains(builtins, (*w)[0])) {
			*w = words{"sh", "-c", line}
		}
		return nil
	}
	var list []literal
	if b[0] != '[' && b[0] != '{' { // such as true
		*w = words{string(b)}
		return nil
	}
	if b[0] == '[' && json.Unmarshal(b, &list) != nil {
		return errors.New(`each argument must be a text or a number; quote one that is empty, has ": " or begins with a bracket`)
	}
	if b[0] == '{' {
		return errors.New(`it must be a command line, or a list of its arguments; quote a line that has ": " or begins with a brace`)
	}
	*w = words{}
	for _, word := range list {
		*w = append(*w, string(word))
	}
	*w = w.fromHealthcheck()
	return nil
}

// fromHealthcheck returns the command that a list stands for in a health check of Compose.
func (w words) fromHealthcheck() words {
	switch {
	case len(w) > 1 && w[0] == "CMD":
		return w[1:]
	case len(w) > 1 && w[0] == "CMD-SHELL":
		return words{"sh", "-c", strings.Join(w[1:], " ")}
	}
	return w
}

// diskMode is "ext4", "strict", or empty for no disk. True means ext4.
type diskMode string

func (m *diskMode) UnmarshalJSON(b []byte) error {
	mode, known := map[string]diskMode{`true`: "ext4", `"ext4"`: "ext4", `"strict"`: "strict", `false`: ""}[string(b)]
	if *m = mode; !known {
		return errors.New("it must be true, false, ext4 or strict")
	}
	return nil
}

// checkSet is "all", or empty for the default checks.
type checkSet string

const allChecks checkSet = "all"

func (c *checkSet) UnmarshalJSON(b []byte) error {
	var name string
	_ = json.Unmarshal(b, &name) // any other type leaves it empty, which is unknown
	set, known := map[string]checkSet{"all": allChecks, "default": ""}[settings.Keyword(name)]
	if *c = set; !known {
		return errors.New("it must be all or default; to leave one rule out of all, accept its findings; a command belongs under check")
	}
	return nil
}

func (s *system) hasServers() bool {
	return slices.ContainsFunc(s.Roles, func(r role) bool { return r.Server })
}

// systemFlaw says what makes no sense about the programs of a file, and at which path.
func (f *File) systemFlaw() (path string, err error) {
	switch ensemble := !f.hasServers(); {
	case len(f.Roles) == 0 && len(f.Probe)+len(f.With)+len(f.Writes)+len(f.WritesChildren) > 0:
		return "roles", errors.New("probe, with and writes need roles")
	case len(f.Roles) == 0 && f.Checks != "":
		return "checks", errors.New("it needs roles; a built-in scenario has all its checks, unless checkers lists fewer")
	case len(f.Roles) == 0 && !f.Date.IsZero():
		return "date", errors.New("it needs roles")
	case len(f.Roles) == 0:
		return "", nil
	case f.Like != "":
		return "like", errors.New("a file has either like or roles")
	case f.Clients != 0:
		return "clients", errors.New("the counts of the roles say how many clients there are")
	case !ensemble && f.Servers+f.Observers+f.Spares != 0:
		return "servers", errors.New("the counts of the roles say how many servers there are")
	case ensemble && len(f.Probe) > 0:
		return "probe", errors.New("a probe needs a role with server: true")
	case !ensemble && f.ensembleSize() == 0 && len(f.Writes)+len(f.WritesChildren) > 0:
		return "writes", errors.New("the background writer needs ZooKeeper, and this file has only its own servers; add zookeeper: 3")
	}
	for i, name := range f.With {
		mode := settings.ModeOf(name)
		switch path := fmt.Sprintf("with[%d]", i); {
		case mode.Name == "":
			return path, settings.CheckMode(name)
		case mode.Needs&settings.OnlyZooKeeper != 0 && f.hasServers():
			return path, fmt.Errorf("%s is for the built-in servers", name)
		case mode.Needs&settings.OwnServers != 0 && !f.hasServers():
			return path, fmt.Errorf("%s needs a role with server: true", name)
		}
	}
	return f.writesFlaw()
}

// convert returns the role as a scenario has it. Dir is the directory of the file.
func (r role) convert(dir string) scenarios.Role {
	c := &scenarios.Command{Args: slices.Clone(r.Command), Dir: r.Dir, Finish: r.Finish, Files: map[string]string{}, Containers: r.containers}
	switch {
	case filepath.IsAbs(c.Dir) && program.OnDisk(c.Dir):
		if len(c.Args) > 0 && strings.Contains(c.Args[0], "/") && !filepath.IsAbs(c.Args[0]) {
			c.Args[0] = filepath.Join(dir, c.Args[0])
		}
	case !filepath.IsAbs(c.Dir):
		c.Dir = filepath.Join(dir, c.Dir)
	}
	for _, name := range sorting.Keys(r.Env) {
		if value := r.Env[name]; value != nil {
			name += "=" + string(*value)
		}
		c.Env = append(c.Env, name)
	}
	for name, content := range r.Files {
		c.Files[name] = string(content)
	}
	for _, p := range r.Patterns {
		c.Patterns = append(c.Patterns, scenarios.Pattern(p))
	}
	if r.Previous != nil {
		c.Previous = r.onPrevious().convert(dir).Command
	}
	mode, count := r.Disk, 1
	if r.Count != nil {
		count = *r.Count
	}
	if filepath.IsAbs(c.Dir) && program.OnDisk(c.Dir) || slices.ContainsFunc(sorting.Keys(r.Files), program.OnDisk) {
		mode = cmp.Or(mode, "ext4")
	}
	return scenarios.Role{Name: r.Name, Count: count, Command: c, Disk: mode != "", SyncCommitsName: mode == "ext4"}
}

// relativePaths returns the directories that convert joins to that of the file.
func (f *File) relativePaths() (all []string) {
	roles := slices.Clone(f.Roles)
	for _, r := range f.Roles {
		if r.Previous != nil {
			roles = append(roles, r.onPrevious())
		}
	}
	for _, r := range roles {
		if !filepath.IsAbs(r.Dir) {
			all = append(all, r.Dir)
		} else if len(r.Command) > 0 && !filepath.IsAbs(r.Command[0]) {
			all = append(all, filepath.Dir(r.Command[0]))
		}
	}
	return all
}

// world returns the scenario that a file with roles starts from. The rest of the file then changes it.
func (f *File) world(dir string) *scenarios.Scenario {
	var servers, clients []scenarios.Role
	for _, r := range f.Roles {
		if r.Server {
			servers = append(servers, r.convert(dir))
		} else if !r.Once {
			clients = append(clients, r.forScenario(dir))
		}
	}
	var s *scenarios.Scenario
	if duration := cmp.Or(span(f.Duration), defaults.Duration); len(servers) == 0 {
		s = f.ensembleWorld(clients, duration)
	} else {
		service := &scenarios.Service{Name: servers[0].Name, Roles: servers, Survives: fault.NoDamage, Checkers: []checkers.Checker{registers.Model()}}
		if len(f.Probe) > 0 {
			service.ProbeCommand = f.tool(f.Probe).convert(dir).Command
		}
		s = f.clusterWorld(service, clients)
	}
	s.Name, s.Summary, s.System = "", "programs that run as real processes", f.deployment(dir)
	if s.System.ProbesContainers {
		s.Checkers = append(s.Checkers, runchecks.Recovers())
	}
	s.GuestChecks.Writes = f.writes()
	scenarios.Begin(s, f.typedSettings(s))
	return s
}

// roleFlaw finds the role that cannot run, by trying each alone.
func (f *File) roleFlaw(dir string) (path string, err error) {
	for i, r := range f.Roles {
		if r.Count != nil && (*r.Count < 1 || *r.Count > 64) {
			return fmt.Sprintf("roles[%d].count", i), fmt.Errorf("%d is not 1 to 64", *r.Count)
		}
		if slices.ContainsFunc(f.Roles[:i], func(o role) bool { return o.Name == r.Name }) {
			return fmt.Sprintf("roles[%d].name", i), fmt.Errorf("there are two roles called %q", r.Name)
		}
		if field, err := r.oversized(); err != nil {
			return fmt.Sprintf("roles[%d].%s", i, field), err
		}
		if r.Server && r.Finish != nil && *r.Finish {
			return fmt.Sprintf("roles[%d].finish", i), errors.New("a server keeps running; only a client can be required to finish")
		}
		if _, err := os.Stat(filepath.Join(dir, r.Dir)); err != nil && !filepath.IsAbs(r.Dir) && r.Dir != "" { // only an absolute one is made
			return fmt.Sprintf("roles[%d].dir", i), fmt.Errorf("%s is not a directory", filepath.Join(dir, r.Dir))
		}
		if err := r.forScenario(dir).Validate(); err != nil {
			return fmt.Sprintf("roles[%d]", i), cmp.Or(adviceOnCommand(r.Command, err), err)
		}
		if err := r.previousFlaw(dir); err != nil {
			return fmt.Sprintf("roles[%d].previous", i), err
		}
	}
	if _, err := (role{Command: f.Probe}).oversized(); err != nil {
		return "probe", err
	}
	if len(f.Probe) > 0 {
		probe := f.tool(f.Probe)
		probe.Name = "probe"
		err := probe.convert(dir).Validate()
		return "probe", cmp.Or(adviceOnCommand(f.Probe, err), err)
	}
	return "", nil
}
