package main

import (
	"cmp"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
)

// apacheScenarios test Apache ZooKeeper. They need programs of the machine, so only their names select them.
var apacheScenarios = map[string]func() (*scenarios.Scenario, error){
	"apache": sync.OnceValues(scenarios.Apache), "apache-sweep": sync.OnceValues(scenarios.ApacheSweep),
}

func isApache(name string) bool { return apacheScenarios[name] != nil }

// describeApache returns those scenarios, which are listed without Java too.
func describeApache() (all []*scenarios.Scenario) {
	for _, name := range sorting.Keys(apacheScenarios) {
		s, _ := apacheScenarios[name]()
		all = append(all, s)
	}
	return all
}

func findApache(name string) (*scenarios.Scenario, error) {
	s, err := apacheScenarios[name]()
	if err != nil {
		return nil, usage("%v", err)
	}
	return s, nil
}

// installation is the flag that names one of ZooKeeper. It sets the variable, which the workers inherit.
type installation struct{}

func (installation) String() string { return "" }
func (installation) Type() string   { return "directory" }

func (installation) Set(dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	return os.Setenv(apachezk.HomeEnv, dir)
}

// withChosenServers gives the scenario Apache's servers if its settings ask for them.
func withChosenServers(s *scenarios.Scenario) error {
	if !settingsOf(s).Apache || isReal() { // a real replay starts its own
		return nil
	}
	dropsSettings := !s.HasGuests() // plans with guests keep theirs, and their runs warn
	if err := s.OnApache(); err != nil {
		return usage("--apache: %v", err)
	}
	if d, isRead := source(s); isRead && dropsSettings {
		p := s.Draw(1)
		for _, name := range slices.Concat(lostFields(d.file.Fixed.Knobs, p.Knobs), lostFields(d.file.Fixed.Modes, p.Modes)) {
			warnNow(os.Stderr, warnings.SettingIgnored, "the file's setting %s has no effect on Apache's servers", name)
		}
	}
	return nil
}

// lostFields returns the JSON names of the fields that are set in one struct, and not in the other.
func lostFields[T scenarios.Knobs | scenarios.Modes](asked, got T) (names []string) {
	for i, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if !reflect.ValueOf(asked).Field(i).IsZero() && reflect.ValueOf(got).Field(i).IsZero() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			names = append(names, name)
		}
	}
	return names
}

// installationFlags returns the flag that chooses the same release of Apache's servers again.
func installationFlags(s *scenarios.Scenario) []string {
	if home := os.Getenv(apachezk.HomeEnv); home != "" && (settingsOf(s).Apache || isApache(s.Name)) {
		return []string{"--zookeeper", home}
	}
	return nil
}

// explainApacheBug names a finding after the known bug of Apache ZooKeeper that it shows, and reports whether there is one.
func explainApacheBug(f *reports.Finding) bool {
	r, known := apache.ReportFor(f.Finding)
	if !known {
		return false
	}
	f.Title = r.ID + ": " + r.Summary
	x := reports.Explanation{Title: f.Title, Text: []string{r.Cause}, Details: []reports.Detail{
		{Label: "Report", Text: cmp.Or(r.URL(), "none known")}, {Label: "Fixed in", Text: cmp.Or(strings.Join(r.FixedIn, ", "), "no release up to 3.9.5")},
	}}
	if k := f.Finding.Known; k != nil && k.Fixed {
		f.Title = "The symptom of " + r.ID + ", in a release that has its fix"
	}
	f.Explained = append(f.Explained, x)
	return true
}

func addInstallationFlag(c *cobra.Command) {
	c.Flags().Var(installation{}, "zookeeper", "with Apache's servers: the `directory` of an unpacked ZooKeeper release (default: Debian's package)")
}
