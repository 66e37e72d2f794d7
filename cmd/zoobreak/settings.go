package main

import (
	"cmp"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/checkers/properties/external"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// invocation is what the command line and the variables ask of each scenario.
type invocation struct {
	settings.Request
	Checker []string // the command of --checker
}

// invoked is set once, before any scenario is read: by the command from its flags, and by a worker from what that has published.
var invoked invocation

// publish makes the invocation that of this process and its workers.
func (v invocation) publish() error {
	invoked = v
	text, err := json.Marshal(v)
	return internal(cmp.Or(err, os.Setenv(settings.RequestEnv, string(text))))
}

func inheritInvocation() {
	_ = json.Unmarshal([]byte(os.Getenv(settings.RequestEnv)), &invoked) // a command without settings publishes none
}

// invocationOf returns the settings by which a saved run was judged. Checking its history needs none of Apache's servers.
func invocationOf(saved *outcome.Outcome) (v invocation) {
	for _, row := range settings.Rows {
		if text := saved.Settings[row.Name]; text != "" && row.Affects&settings.Verdict != 0 && row.Name != "apache" {
			v.Entries = append(v.Entries, settings.Entry{Name: row.Name, Value: text, Source: settings.Flag, Spelling: "the saved " + row.Name})
		}
	}
	return v
}

// anyTest returns the settings before any scenario is known, as if all of them applied.
func (v invocation) anyTest() (settings.Resolved, error) {
	x, err := v.With(settings.Everything &^ settings.Regression).Resolve(settings.Settings{})
	if err != nil {
		return x, usage("%v", err)
	}
	return x, nil
}

func settingsOf(s *scenarios.Scenario) settings.Resolved { return s.Settings }

// configure applies the settings to a built-in scenario. One that was read from a file has them already.
func configure(s *scenarios.Scenario) error {
	if len(invoked.Checker) > 0 && len(s.Sources) == 0 {
		return usage("--checker goes with a program, or a scenario file that has roles; %s is neither", s.Name)
	}
	if s.Settings.Facts == 0 && len(invoked.Entries) > 0 {
		x, err := invoked.With(scenarios.Facts(s)).Resolve(s.Settings.Settings)
		if err == nil {
			err = scenarios.Apply(s, x)
		}
		if err != nil {
			return usage("%s: %v", s.Name, err)
		}
	}
	warnOfSettings(s.Settings.Warnings...)
	return withChosenServers(s)
}

// warnedOfSettings has the warnings so far, since many scenarios can have the same.
var warnedOfSettings []history.Warning

// warnOfSettings prints each warning once. A test has them in its result instead.
func warnOfSettings(all ...history.Warning) {
	for _, w := range all {
		if slices.ContainsFunc(warnedOfSettings, func(old history.Warning) bool { return old.Message == w.Message }) {
			continue
		}
		warnedOfSettings = append(warnedOfSettings, w)
		if invoked.Has&settings.Regression == 0 && os.Getenv(worker.Env) == "" {
			warnNow(os.Stderr, w.Kind, "%s", w.Message)
		}
	}
}

// flagChecker is shared, because a program's scenario is read again for each saved plan.
var flagChecker = sync.OnceValue(func() *external.Checker { return external.New(invoked.Checker, "") })

// addChecker gives a scenario that has just been read the properties of --checker.
func (d described) addChecker() {
	if len(invoked.Checker) > 0 && d.runsPrograms() {
		d.Scenario.Sources = append(d.Scenario.Sources, flagChecker())
	}
	for _, checker := range d.Scenario.Sources {
		if invoked.Has&settings.Regression == 0 { // a test is neither resumed nor merged
			checker.WatchFiles()
		}
	}
}

// programFlags returns the flags of the invocation that are no settings.
func (v invocation) programFlags() (flags []string) {
	for _, word := range v.Checker {
		flags = append(flags, "--checker="+word)
	}
	if v.Lacks&settings.Servers != 0 {
		flags = append(flags, "--no-ensemble")
	}
	return flags
}

// flagsOf returns the flags with which a command makes the same runs of a scenario.
func flagsOf(s *scenarios.Scenario) []string {
	flags := settingsOf(s).Flags()
	if i := slices.Index(flags, "--clients"); i >= 0 && s.Test == nil { // a program has it among its own, as its plan says
		flags = slices.Delete(flags, i, i+2)
	}
	return slices.Concat(flags, installationFlags(s), scenarios.Secrets(s, nil).Mask().Words(invoked.programFlags()))
}

// keyOf is equal for two hunts of a scenario only if their flags and variables let one continue the other.
func keyOf(s *scenarios.Scenario) string {
	return settingsOf(s).Key() + strings.Join(invoked.programFlags(), "\n")
}
