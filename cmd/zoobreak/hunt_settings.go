package main

import (
	"cmp"
	"os"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// takeSettings decides those of the hunt as a whole. A scenario file has a say only if it is hunted alone, but keeps its acceptances.
func (f *huntFlags) takeSettings(c *cobra.Command, hunted []*scenarios.Scenario) (err error) {
	if len(hunted) == 1 {
		f.set = settingsOf(hunted[0])
	} else if f.set, err = invoked.anyTest(); err != nil {
		return err
	}
	for _, s := range hunted {
		for _, e := range settingsOf(s).Changes(settings.Hunt, settings.File) {
			if e.Source == settings.File && len(hunted) > 1 && e.Name != "accept" {
				warnOfSettings(e.Ignored("the file of " + s.Name + " is hunted together with others"))
			}
		}
	}
	if e := f.set.Origin("strategy"); e.Source.IsShared() {
		if err := f.admitStrategy(hunted); err != nil {
			warnOfSettings(e.Ignored(err.Error()))
			f.set.Strategy = ""
		}
	}
	if f.all {
		f.defaultsOfAll(c)
	}
	if f.set.Strategy == search.Swarm {
		f.set.Strategy = ""
	}
	f.set.Workers = cmp.Or(f.set.Workers, runtime.NumCPU())
	return f.admitStrategy(hunted)
}

func (f *huntFlags) admitStrategy(hunted []*scenarios.Scenario) error {
	name := f.set.Strategy
	switch seeds, _ := scenarios.ParseSeeds(f.set.Seeds); { // the error is reported later
	case name == "" || name == search.Swarm:
		return nil
	case hunted[0].Test != nil:
		return usage("--strategy %s: only the test %s knows its faults; run it with -zoobreak.strategy", name, hunted[0].Name)
	case seeds.Only != nil:
		return usage("--strategy %s: there is only one seed, %v, and nothing to choose", name, *seeds.Only)
	}
	if _, err := search.New(name, hunted, 1); err != nil {
		return usage("--strategy: %v", err)
	}
	return nil
}

// newTest returns the driver's test for a command. It has the acceptances of the working directory.
func newTest(front regression.Front, x settings.Resolved, hunted ...*scenarios.Scenario) (*regression.Test, error) {
	t := regression.New(front, x, hunted)
	t.Expected, t.Advice = expectedBy(hunted), framework("").advice()
	if _, err := t.Config(); err != nil && front != regression.PlansCommand { // before any plan runs
		return t, usage("%s %v", x.Origin("seeds").Spelling, err)
	}
	if err := t.AcceptStanding(hunt.Acceptances); err != nil {
		return t, usage("%v", err)
	}
	return t, nil
}

// withVariables makes a test's own command independent of the variables and options of the build that prints it.
func withVariables(command string, x settings.Resolved) string {
	if command == "" {
		return ""
	}
	rest := strings.TrimPrefix(command, "export ")
	command = strings.TrimSuffix(command, rest)
	for _, e := range x.ForReplay() {
		command += settings.VariableOf(e.Name) + "=" + cmdline.Quote(e.Value) + " "
	}
	return command + rest
}

// noteVariables names those that change the hunt, since its command line does not show them.
func (f *huntFlags) noteVariables(c *cobra.Command) {
	var all []string
	for _, e := range f.set.Changes(settings.Runs|settings.Hunt, settings.Variable) {
		if e.Source == settings.Variable {
			all = append(all, e.Spelling+"="+os.Getenv(e.Spelling))
		}
	}
	if len(all) > 0 && !asJSON(c) {
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: with %s\n", strings.Join(all, " "))
	}
}
