package zootest

import (
	"encoding/json"
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// Setting gives any setting a value, as its flag would: Setting("duration", "60s"). Variables and flags override it.
// "zoobreak list settings" names them all.
func Setting(name, value string) Option {
	return func(h *goTest) {
		h.entries = append(h.entries, settings.Entry{Name: name, Value: value, Source: settings.Test, Spelling: "the setting " + name})
	}
}

// settingFlag has the values that the command line gives to a setting. The test parses them, so that a mistake fails it.
type settingFlag struct {
	row    settings.Row
	values []string
	masks  bool // an empty value has unset the variable
}

func (f *settingFlag) IsBoolFlag() bool { return f.row.IsSwitch() }

// String falls back on the variable, because tests look up these flags to see what was asked for.
func (f *settingFlag) String() string {
	if len(f.values) == 0 && !f.masks {
		return strings.TrimSpace(os.Getenv(settings.VariableOf(f.row.Name)))
	}
	return strings.Join(f.values, ",")
}

func (f *settingFlag) Set(value string) error {
	switch {
	case value == "":
		f.values, f.masks = nil, true
	case f.row.IsList():
		f.values = append(f.values, value)
	default:
		f.values = []string{value}
	}
	return nil
}

var settingFlags = func() map[string]*settingFlag {
	all := map[string]*settingFlag{}
	for _, row := range settings.Rows {
		all[row.Name] = &settingFlag{row: row}
		flag.Var(all[row.Name], "zoobreak."+row.Name, row.Usage()+"; also "+settings.VariableOf(row.Name))
	}
	return all
}()

// sharedEntries returns the settings for all tests: variables, flags, and the flags of a zoobreak command that runs the tests.
func sharedEntries() []settings.Entry {
	all := slices.DeleteFunc(settings.FromVariables(os.Environ()), func(e settings.Entry) bool {
		if f := settingFlags[e.Name]; f != nil {
			return f.masks
		}
		return flag.Lookup("zoobreak."+e.Name) != nil
	})
	var command settings.Request
	_ = json.Unmarshal([]byte(os.Getenv(settings.RequestEnv)), &command) // mostly there is none
	for _, e := range command.Entries {
		if e.Source == settings.Flag {
			e.Source = settings.Option
			all = append(all, e)
		}
	}
	for _, row := range settings.Rows {
		for _, value := range settingFlags[row.Name].values {
			all = append(all, settings.Entry{Name: row.Name, Value: value, Source: settings.Option, Spelling: "-zoobreak." + row.Name})
		}
	}
	return all
}

// blueprint is a test before its settings are applied.
type blueprint struct {
	scenario *scenarios.Scenario
	rebuild  func(settings.Settings) (*scenarios.Scenario, error) // in another shape; nil for a custom scenario
	facts    settings.Needs
	options  []Option
	workerRuntime
	// asProcesses returns the same test with the setting processes. It is nil if this one has that, or cannot.
	asProcesses func() (blueprint, error)
}

// configured returns the hunt with all its settings, in the test and in its workers.
func (b blueprint) configured(t *testing.T, shared settings.Request) (*goTest, error) {
	t.Helper()
	h := b.withOptions(t, b.scenario)
	facts := b.facts | scenarios.Facts(h.scenario) | settings.OwnTest | settings.Programs | settings.Regression
	x, err := shared.With(facts|settings.Buildable.If(b.rebuild != nil), h.entries...).Resolve(h.settings.Settings)
	if err != nil {
		return nil, err
	}
	if x.Processes && b.asProcesses != nil { // that changes which other settings apply
		apart, err := b.asProcesses()
		if err != nil {
			return nil, err
		}
		apart.workerRuntime = b.workerRuntime
		return apart.configured(t, shared)
	}
	if len(x.Changes(settings.Shape, settings.Test)) > 0 && b.rebuild != nil {
		s, err := b.rebuild(x.Settings)
		if err != nil {
			return nil, err
		}
		h = b.withOptions(t, s)
	}
	if err := h.apply(x); err != nil || len(x.Changes(settings.Runs, settings.Test)) == 0 {
		return h, err
	}
	return h, admitFirstPlan(h.scenario)
}

func (b blueprint) withOptions(t *testing.T, s *scenarios.Scenario) *goTest {
	t.Helper()
	own := *s
	own.Name, own.Checkers = t.Name(), slices.Clone(s.Checkers)
	own.ExactWorkers = b.copy != ""
	h := &goTest{t: t, scenario: &own, workerRuntime: b.workerRuntime, lost: scenarios.LeaveOutControl(&own)}
	h.settings.Settings = own.Settings.Settings
	for _, o := range b.options {
		o(h)
	}
	return h
}

func (h *goTest) apply(x settings.Resolved) error {
	h.faultsOffByFlag = x.NoFaults && !h.settings.NoFaults && x.Origin("no-faults").Source.IsShared()
	x.Warnings = slices.Concat(h.scenario.Settings.Warnings, x.Warnings) // the first are about the fields of World
	h.settings = x
	if x.NoFaults {
		h.kinds = nil
	}
	if err := scenarios.Apply(h.scenario, x); err != nil || !x.Apache {
		return err
	}
	return h.scenario.OnApache()
}

// admitSettings fails the test if its settings contradict each other.
func (h *goTest) admitSettings() {
	h.t.Helper()
	if h.settings.NoFaults && h.settings.Strategy != "" {
		h.t.Fatal("zootest: -zoobreak.strategy searches for faults, and this hunt is to have none")
	}
	if h.settings.Verbose {
		text, _ := json.Marshal(h.settings.Texts()) // strings always encode
		h.t.Logf("Settings: %s", text)
	}
}

// warnOfSettings names those that have no effect in the form that runs.
func (h *goTest) warnOfSettings() {
	h.t.Helper()
	for _, w := range h.scenario.Settings.Warnings {
		h.warn(reports.Warning{Warning: w})
	}
	h.warnOfStockRuntime()
}
