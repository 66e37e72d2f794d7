package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// settingFlags collects the settings of a command line.
type settingFlags struct {
	names   []string // of the settings that the command takes
	entries []settings.Entry
	source  settings.Source // of the flags that follow
}

// settingFlag is the flag of one row.
type settingFlag struct {
	row settings.Row
	to  *settingFlags
}

func (settingFlag) String() string { return "" }
func (f settingFlag) Type() string { return cmp.Or(f.row.Form(), "bool") }

func (f settingFlag) Set(text string) error {
	f.to.add(f.row.Name, text)
	return nil
}

func (f *settingFlags) add(name, text string) {
	prefix := map[settings.Source]string{
		settings.Flag: "--", settings.Test: "the test's setting ", settings.Configuration: "zoobreak.", settings.Option: "the option ",
	}[f.source]
	f.entries = append(f.entries, settings.Entry{Name: name, Value: text, Source: f.source, Spelling: prefix + name})
}

// addStoredLevel lets a plan that has failed with strict=2 replay with it.
func (f *settingFlags) addStoredLevel(path string) {
	const name, level = "strict", "2"
	if info, err := os.Stat(hunt.PlanPath(path)); err == nil && !info.Mode().IsRegular() { // a pipe can be read only once
		return
	}
	if _, record, err := hunt.LoadPlan(path); err == nil && record != nil && record.Settings[name] == level { // replay reports the error
		f.add(name, level)
	}
}

// settingsOfPlans are those of a hunt that other commands take too.
var settingsOfPlans = map[string][]string{"replay": {"no-neighbors"}, "plans": {"no-neighbors", "accept"}}

// addSettingFlags gives hunt a flag for each setting, and any other command one for each that its runs depend on.
func addSettingFlags(c *cobra.Command) *settingFlags {
	f, hunts := &settingFlags{source: settings.Flag}, c.Name() == "hunt"
	for _, row := range settings.Rows {
		if !hunts && row.Affects&settings.Runs == 0 && !slices.Contains(settingsOfPlans[c.Name()], row.Name) {
			continue
		}
		f.names = append(f.names, row.Name)
		if c.Flags().Lookup(row.Name) != nil { // run's own --no-faults applies to a given plan too
			continue
		}
		if flag := c.Flags().VarPF(settingFlag{row, f}, row.Name, row.Short, row.Usage()); row.IsSwitch() {
			flag.NoOptDefVal = "true"
		}
	}
	if hunts {
		f.addForwarding(c)
		c.MarkFlagsMutuallyExclusive("seeds", "for")
	}
	c.SetUsageFunc(printGroupedUsage)
	c.SetFlagErrorFunc(f.suggest)
	return f
}

// suggest adds the nearest setting to the error about an unknown flag.
func (f *settingFlags) suggest(_ *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	if !errors.As(err, &unknown) {
		return err
	}
	near := settings.Nearest(unknown.GetSpecifiedName())
	if name, _, _ := strings.Cut(near, "="); slices.Contains(f.names, name) {
		return fmt.Errorf("%w; did you mean --%s?", err, near)
	}
	return err
}

// addForwarding adds the flags with which the libraries of frameworks pass on settings that they know nothing about.
func (f *settingFlags) addForwarding(c *cobra.Command) {
	c.Flags().Func("set", "any setting, as `NAME=VALUE`", func(text string) error {
		name, value, _ := strings.Cut(text, "=")
		f.add(strings.TrimSpace(name), strings.TrimSpace(value))
		return nil
	})
	sources := map[string]settings.Source{"test": settings.Test, "configuration": settings.Configuration, "option": settings.Option}
	c.Flags().Func("settings-from", "with --plans: the `source` of the settings that follow: test, configuration or option", func(name string) error {
		source, known := sources[name]
		if !known {
			return errors.New("it must be test, configuration or option")
		}
		f.source = source
		return nil
	})
}

// request returns the flags, and the variables that concern the command.
func (f *settingFlags) request(c *cobra.Command) settings.Request {
	variables := slices.DeleteFunc(settings.FromVariables(os.Environ()), func(e settings.Entry) bool {
		_, known := settings.Find(e.Name)
		return known && !slices.Contains(f.names, e.Name)
	})
	r := settings.Request{Entries: variables}.With(settings.Regression.If(c.Flags().Changed("plans")), f.entries...)
	if flag := c.Flags().Lookup("framework"); flag != nil && flag.Value.String() != "" {
		r.Has |= settings.Framework
		if flag.Value.String() == "junit" {
			r.From = settings.JUnit
		}
	}
	return r
}

// commonFlags are the ten of hunt that most people need.
var commonFlags = []string{"seeds", "for", "clients", "with", "duration", "strict", "keep-going", "plans", "out", "verbose"}

// printGroupedUsage lists the settings apart from the command's own flags.
func printGroupedUsage(c *cobra.Command) error {
	var common, own, table pflag.FlagSet
	if c.Name() == "hunt" {
		for _, name := range commonFlags {
			common.AddFlag(c.Flags().Lookup(name))
		}
	}
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		switch _, isSetting := f.Value.(settingFlag); {
		case common.Lookup(f.Name) != nil:
		case isSetting:
			table.AddFlag(f)
		default:
			own.AddFlag(f)
		}
	})
	text := "Usage:\n  " + c.UseLine() + "\n"
	section := func(title, body string) {
		if body != "" {
			text += "\n" + title + ":\n" + strings.TrimRight(body, "\n") + "\n"
		}
	}
	if len(c.Aliases) > 0 {
		section("Aliases", "  "+c.NameAndAliases())
	}
	section("Common flags", common.FlagUsages())
	section("Examples", c.Example)
	section("Flags", own.FlagUsages())
	section("Settings, each also a variable such as ZOOBREAK_SETTLE (defaults in parentheses)", table.FlagUsages())
	section("Global Flags", c.InheritedFlags().FlagUsages())
	_, err := io.WriteString(c.OutOrStderr(), text)
	return err
}
