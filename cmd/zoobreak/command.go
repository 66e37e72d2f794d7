package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/host/container/store"
)

// A program to run comes only from what the user typed: the words after "--", or a scenario file that an argument names.
// Plans and findings come from other people, so no command in them is ever executed.

// programEnv has the scenario of the command line's program, for the workers.
const programEnv = "ZOOBREAK_PROGRAM"

// serversEnv has the file of --servers, if there is one.
const serversEnv = "ZOOBREAK_SERVERS_FILE"

// programScenario is the name of that scenario, and clientRole that of its role.
const programScenario, clientRole = "program", "client"

// programFlags are the flags that go with a program.
type programFlags struct {
	clients  int
	env      []string
	writes   []string
	servers  string // a scenario file
	finish   *bool  // nil: it was not given
	previous string // a command line
}

var programFlagNames = []string{"env", "writes", "servers", "finish", "no-ensemble", "previous"}

// takesProgram lets a command that takes scenarios take a program instead.
func takesProgram(c *cobra.Command) *cobra.Command {
	return acceptProgram(c, func(f programFlags, before, words []string) ([]string, error) {
		if namesScenarios(words) {
			return slices.Concat(before, words), f.unused(c)
		}
		if len(before) > 0 {
			return nil, usage("%s names a scenario, and a program follows \"--\"; give one of them", before[0])
		}
		return []string{programScenario}, f.register(words)
	})
}

// takesProgramOfPlan lets a command that takes a saved plan take the program, or the scenario file, that the plan is for.
func takesProgramOfPlan(c *cobra.Command) *cobra.Command {
	return acceptProgram(c, func(f programFlags, before, words []string) ([]string, error) {
		if len(before) == 0 && isReal() && !namesScenarios(words) {
			return []string{programScenario}, f.register(words)
		}
		if len(before) == 0 {
			return words, f.unused(c)
		}
		if len(words) == 1 && isScenarioFile(words[0]) {
			_, err := readScenario(words[0])
			return before, cmp.Or(err, f.unused(c))
		}
		p, _, err := hunt.LoadPlan(before[0])
		if err != nil {
			return nil, usage("%v", err)
		}
		if f.clients = p.Clients; p.Scenario != programScenario {
			return nil, usage("%s is a plan of the scenario %s, not of a program; give its scenario file after \"--\", if it has one", before[0], p.Scenario)
		}
		return before, f.register(words)
	})
}

// acceptProgram adds the flags. Split returns the command's own arguments, given those before and after "--".
func acceptProgram(c *cobra.Command, split func(f programFlags, before, words []string) ([]string, error)) *cobra.Command {
	var f programFlags
	c.Flags().StringArrayVar(&f.env, "env", nil, "with a program: set `NAME=VALUE` in its environment, or pass on NAME; repeatable")
	c.Flags().StringArrayVar(&f.writes, "writes", nil, "with a program: keep changing the node at this `path`, or its children if it ends in /*")
	c.Flags().StringVar(&f.servers, "servers", "", "with a program: run it beside ZooKeeper and the servers of this scenario `file`")
	c.Flags().StringVar(&f.previous, "previous", "", "with a program: the `command` line of the version in production, from which some runs upgrade")
	finish := c.Flags().Bool("finish", false, "with a program: it must exit with 0 by itself, and gets no SIGTERM; the default for test runners")
	alone := c.Flags().Bool("no-ensemble", false, "with a program: run it alone until it finishes, as a test that starts its own servers")
	addInstallationFlag(c)
	addPullFlag(c)
	checker := c.Flags().StringArray("checker", nil, "with a program or a scenario file: the next `word` of a command that has properties of the tree; repeatable")
	given := addSettingFlags(c)
	c.Use += " [-- PROGRAM [ARG...]]"
	check, run := c.Args, c.RunE
	c.Args = cobra.ArbitraryArgs
	c.RunE = func(c *cobra.Command, args []string) (err error) {
		if c.Flags().Changed("finish") {
			f.finish = finish
		}
		if c.Name() == "replay" && len(args) > 0 && c.ArgsLenAtDash() != 0 && !c.Flags().Changed("strict") {
			given.addStoredLevel(args[0])
		}
		if err := f.invoke(c, invocation{given.request(c), *checker}, *alone); err != nil {
			return err
		}
		switch dash := c.ArgsLenAtDash(); {
		case dash < 0:
			err = f.unused(c)
		case dash == len(args):
			err = usage("no program follows \"--\"")
		default:
			args, err = split(f, args[:dash], args[dash:])
		}
		if err == nil && check != nil {
			err = check(c, args)
		}
		if err != nil {
			return err
		}
		return run(c, args)
	}
	return c
}

// invoke checks the settings, and publishes them.
func (f *programFlags) invoke(c *cobra.Command, v invocation, alone bool) error {
	f.clients = 3
	if flag := c.Flags().Lookup("framework"); flag != nil && flag.Value.String() == "pytest" {
		f.clients = 1
	}
	if alone {
		v.Has, v.Lacks = v.Has|settings.Existing, settings.Servers
		if err := f.removeEnsemble(c); err != nil {
			return err
		}
	}
	x, err := v.anyTest()
	f.clients = cmp.Or(x.Clients, f.clients)
	return cmp.Or(err, v.publish())
}

func (programFlags) unused(c *cobra.Command) error {
	if i := slices.IndexFunc(programFlagNames, c.Flags().Changed); i >= 0 {
		return usage("--%s goes with a program after \"--\"", programFlagNames[i])
	}
	return nil
}

// namesScenarios reports whether each word is a scenario, a pattern of some, a scenario file or a saved plan.
func namesScenarios(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool {
		matches := func(s *scenarios.Scenario) bool {
			ok, _ := path.Match(word, s.Name)
			return ok
		}
		if word == allScenarios || isApache(word) || isScenarioFile(word) || hunt.IsLine(word) || slices.ContainsFunc(everything(), matches) {
			return false
		}
		info, err := os.Stat(hunt.PlanPath(word))
		if err != nil || info.Mode()&0o111 != 0 && info.Size() > 1<<20 { // an executable need not be read
			return true
		}
		_, err = hunt.LoadRepro(word)
		return err != nil
	})
}

// programFile is the scenario file that a program on the command line stands for.
type programFile struct {
	Name           string        `json:"name"`
	Roles          []programRole `json:"roles"`
	Writes         []string      `json:"writes,omitempty"`
	WritesChildren []string      `json:"writes_children,omitempty"`
}

type programRole struct {
	Name     string             `json:"name"`
	Count    int                `json:"count"`
	Command  []string           `json:"command"`
	Env      map[string]*string `json:"env"`
	Disk     bool               `json:"disk"`
	Finish   *bool              `json:"finish,omitempty"`
	Previous string             `json:"previous,omitempty"`
}

// register makes the scenario of a program known to this process and its workers.
func (f programFlags) register(words []string) error {
	if f.clients < 1 || f.clients > 64 {
		return usage("--clients is %d; it must be 1 to 64", f.clients)
	}
	role := programRole{Name: clientRole, Count: f.clients, Command: words, Env: map[string]*string{}, Disk: true, Finish: f.finish, Previous: f.previous}
	file := programFile{Name: programScenario, Roles: []programRole{role}}
	for _, entry := range f.env {
		if variable, value, set := strings.Cut(entry, "="); set {
			role.Env[variable] = &value
		} else {
			role.Env[variable] = nil
		}
	}
	for _, node := range f.writes {
		if parent, children := strings.CutSuffix(node, "/*"); children {
			file.WritesChildren = append(file.WritesChildren, parent)
		} else {
			file.Writes = append(file.Writes, node)
		}
	}
	text, err := json.Marshal(file)
	if err != nil {
		return internal(err)
	}
	os.Setenv(programEnv, string(text))
	os.Setenv(serversEnv, f.servers)
	if _, err = readProgram(slices.Concat(f.arguments(), []string{"--"}, words)...); err != nil {
		return err
	}
	d := read[programEnv]
	d.program, d.words = f, words
	read[programEnv] = d
	return nil
}

// arguments returns the flags as they are typed.
func (f programFlags) arguments() (all []string) {
	if f.clients != 3 {
		all = append(all, "--clients", strconv.Itoa(f.clients))
	}
	for _, entry := range f.env {
		all = append(all, "--env", entry)
	}
	for _, node := range f.writes {
		all = append(all, "--writes", node)
	}
	if f.servers != "" {
		all = append(all, "--servers", cmdline.Path(f.servers))
	}
	if f.previous != "" {
		all = append(all, "--previous", f.previous)
	}
	if f.finish != nil {
		all = append(all, strings.TrimSuffix("--finish="+strconv.FormatBool(*f.finish), "=true"))
	}
	return all
}

// readProgram returns the scenario in programEnv, or nil. Named is how the user has given it.
func readProgram(named ...string) (*scenarios.Scenario, error) {
	text := []byte(os.Getenv(programEnv))
	if d, known := read[programEnv]; known || len(text) == 0 {
		return d.Scenario, nil
	}
	d := described{named: named}
	err := invoked.With(settings.OneProgram).Fit(func(r settings.Request) (err error) {
		if servers := os.Getenv(serversEnv); servers != "" {
			return d.readBeside(servers, text, r)
		}
		d.Scenario, d.file, err = spec.ReadWith(text, r)
		return err
	})
	if placed := new(jsonplace.Error); errors.As(err, &placed) { // the user has seen no file
		field, _, _ := strings.Cut(placed.Path, "[")
		flag := map[string]string{"writes": "--writes: ", "writes_children": "--writes: "}[field]
		if strings.HasSuffix(placed.Path, ".previous") {
			flag = "--previous: "
		}
		return nil, usage("%s%s", flag, strings.TrimPrefix(placed.Err.Error(), `role "client": `))
	}
	if err != nil {
		return nil, usage("%v", err)
	}
	if invoked.Lacks&settings.Servers != 0 {
		scenarios.RemoveEnsemble(d.Scenario)
	}
	d.text = d.file.Text
	d.addChecker()
	read[programEnv] = d
	return d.Scenario, nil
}

// readBeside reads a program's scenario with the servers of a file. The program is first read alone, for its own mistakes.
func (d *described) readBeside(servers string, program []byte, r settings.Request) (err error) {
	if _, err := strconv.Atoi(servers); err == nil && !exists(servers) {
		return usage("--servers names a scenario file; the size of ZooKeeper is the setting ensemble")
	}
	if _, d.file, err = spec.Read(program); err != nil {
		return err
	}
	if d.Scenario, d.file, err = spec.ReadBeside(servers, program, r); err != nil {
		return usage("--servers: %v", err)
	}
	store.Pin(d.System.Images())
	return nil
}

// withPrograms completes a command that repeats a plan of the scenario, with its settings and its programs. It is only printed, so it
// lacks the secrets of the scenario, and those that a run has revealed. The outcome of that may be nil.
func withPrograms(c cmdline.Command, s *scenarios.Scenario, out *outcome.Outcome) cmdline.Command {
	c = c.With(flagsOf(s)...)
	if d, ok := source(s); ok && d.runsPrograms() {
		return c.With(withoutSecrets(d.named, scenarios.Secrets(s, out).Mask())...)
	}
	return c
}

// withoutSecrets masks a program's arguments. A variable with a secret keeps only its name, so a replay takes it from the shell.
func withoutSecrets(arguments []string, m *secret.Mask) []string {
	masked := m.Words(arguments)
	for i := 1; i < len(masked) && masked[i-1] != "--"; i++ {
		if masked[i-1] == "--env" && masked[i] != arguments[i] {
			masked[i], _, _ = strings.Cut(arguments[i], "=")
		}
	}
	return masked
}

// needsProgram says that a saved plan cannot be run without its programs, if that is so.
func needsProgram(plan string, p *scenarios.Plan, r *hunt.Saved) error {
	switch {
	case r != nil && len(r.Commands) > 0 && r.Package == "":
		return usage("%s ran programs, and zoobreak executes no command that a finding stores. Read this one, and run it yourself: %s", plan, r.Command)
	case p.Scenario == programScenario:
		return usage("%s is the plan of a program; give that after \"--\"", plan)
	}
	return nil
}

// changedPrograms says how the programs of a scenario differ from those that a finding ran.
func changedPrograms(s *scenarios.Scenario, r *hunt.Saved) (notes []string) {
	if r == nil || len(r.Commands) == 0 {
		return nil
	}
	notes = changedImages(s, r)
	for _, now := range s.Commands() {
		i := slices.IndexFunc(r.Commands, func(c outcome.Command) bool { return c.Role == now.Role })
		if i < 0 {
			notes = append(notes, "the finding had no role "+now.Role)
			continue
		}
		if then := scenarios.Secrets(s, nil).Mask().Words(r.Commands[i].Args); !slices.EqualFunc(then, now.Args, secret.Covers) {
			notes = append(notes, fmt.Sprintf("the command of %s differs: the finding ran %s", now.Role, strings.Join(then, " ")))
			continue
		}
		for _, file := range r.Commands[i].Files {
			if !slices.Contains(now.Files, file) {
				notes = append(notes, file.Name+" differs from the file that the finding ran")
			}
		}
	}
	return notes
}
