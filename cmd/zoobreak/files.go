package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/memlimit"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/pasted"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/host/container/store"
)

// scenariosEnv names the files of scenarios that a command has read, for its workers, and for itself in tier B.
const scenariosEnv = "ZOOBREAK_SCENARIOS"

// scenarioFile is where the directory of a finding keeps the scenario, if that is none of this program's.
const scenarioFile = "scenario.json"

// described is a scenario from a file.
type described struct {
	*scenarios.Scenario
	file  *spec.File
	text  []byte   // JSON
	named []string // the arguments by which a replay is given its programs, if it has any

	program programFlags // of a program on the command line
	words   []string     // that program, or the file
}

func (d described) runsPrograms() bool { return len(d.file.Roles) > 0 }

// programRole returns the role that runs the program of the command line, or "" if the scenario has none.
func (d described) programRole() string {
	if d.program.clients == 0 {
		return ""
	}
	return clientRole
}

// read is every scenario that came from a file, by the file.
var read = map[string]described{}

// isScenarioFile reports whether an argument names a file, and no scenario.
func isScenarioFile(name string) bool {
	return slices.Contains([]string{".json", ".yaml", ".yml"}, strings.ToLower(filepath.Ext(name)))
}

// readScenario reads a scenario from a file, and remembers it for whoever looks for its name.
func readScenario(name string) (*scenarios.Scenario, error) {
	file, err := filepath.Abs(name)
	if err != nil {
		return nil, internal(err)
	}
	if d, known := read[file]; known {
		return d.Scenario, nil
	}
	var s *scenarios.Scenario
	var f *spec.File
	err = invoked.Fit(func(r settings.Request) (err error) {
		s, f, err = spec.ReadFileWith(name, r)
		return err
	})
	if err != nil {
		return nil, usage("%v", err)
	}
	text, err := os.ReadFile(file)
	if !strings.EqualFold(filepath.Ext(name), ".json") {
		text, err = f.JSON()
	}
	if err != nil {
		return nil, internal(err)
	}
	store.Pin(s.System.Images())
	read[file] = described{Scenario: s, file: f, text: text, named: []string{"--", cmdline.Path(name)}, words: []string{name}}
	read[file].addChecker()
	if all := filepath.SplitList(os.Getenv(scenariosEnv)); !slices.Contains(all, file) {
		os.Setenv(scenariosEnv, strings.Join(append(all, file), string(filepath.ListSeparator)))
		for _, w := range f.Warnings() { // only here, so that workers do not repeat them
			warnNow(os.Stderr, warnings.InputSuspect, "%s: %v", name, w)
		}
	}
	return s, nil
}

// fromFiles are the scenarios that this command, or the one that started it as a worker, has read.
func fromFiles() (all []*scenarios.Scenario) {
	for _, file := range filepath.SplitList(os.Getenv(scenariosEnv)) {
		if s, err := readScenario(file); err == nil { // else whoever looks for it is told that there is none
			all = append(all, s)
		}
	}
	if s, _ := readProgram(); s != nil {
		all = append(all, s)
	}
	return all
}

// besidePlan reads the scenario that is kept beside a plan, if there is one.
func besidePlan(path string) error {
	file := filepath.Join(filepath.Dir(hunt.PlanPath(path)), scenarioFile)
	if _, err := os.Stat(file); err != nil || hunt.IsLine(path) {
		return nil
	}
	if hasPrograms(file) {
		return usage("%s has commands, and zoobreak executes none that a finding stores; move it elsewhere, read it, and name it after \"--\"", file)
	}
	_, err := readScenario(file)
	return err
}

// hasPrograms does not read the file as a scenario, which would pull its images.
func hasPrograms(file string) bool {
	var keys struct {
		Roles   []json.RawMessage
		Compose json.RawMessage
		Checker json.RawMessage
	}
	text, _ := memlimit.ReadFile(file) // readScenario reports what is wrong with it
	text, _ = textfile.Decode(text)
	if json.Unmarshal(text, &keys) != nil {
		json.Unmarshal(pasted.Repair(text), &keys) // as readScenario would
	}
	return len(keys.Roles) > 0 || keys.Compose != nil || keys.Checker != nil
}

// source returns what is known of a scenario that came from a file.
func source(s *scenarios.Scenario) (described, bool) {
	for _, d := range read {
		if d.Name == s.Name {
			return d, true
		}
	}
	return described{}, false
}

// keepScenario writes the scenario of a finding into its directory, if it came from a file and has no commands.
func keepScenario(s *scenarios.Scenario, dir string) error {
	if d, ok := source(s); ok && !d.runsPrograms() {
		return ownfiles.WriteFile(filepath.Join(dir, scenarioFile), d.text)
	}
	return nil
}

// expectedBy returns the rules that each scenario must violate, by its name. It is nil if none expects any.
func expectedBy(hunted []*scenarios.Scenario) map[string][]string {
	if len(expectations(hunted)) == 0 {
		return nil
	}
	by := map[string][]string{}
	for i, s := range hunted {
		if rules := expectations(hunted[i : i+1]); len(rules) > 0 {
			by[s.Name] = rules
		}
	}
	return by
}

// expectations are the rules that scenarios from files are to break.
func expectations(hunted []*scenarios.Scenario) (rules []string) {
	for _, x := range hunted {
		if d, ok := source(x); ok && d.file.Expects != "" {
			rules = append(rules, strings.Fields(strings.ReplaceAll(d.file.Expects, ",", " "))...)
		}
	}
	return rules
}

// admitExpectations refuses a hunt that can only fail, because a file expects a rule that does not exist. Other commands
// only warn of that, so that the plans of such a file still replay.
func admitExpectations(hunted []*scenarios.Scenario) error {
	for _, rule := range expectations(hunted) {
		if correct.Title(rule) == "" {
			return usage("nothing was run, because no run can violate %q", rule)
		}
	}
	return nil
}
