package main

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func exportCommand() *cobra.Command {
	return &cobra.Command{
		Use: "export FILE|DIR|zb1:... DIR", Short: "Write a standalone module in which go test shows a failure", Args: cobra.ExactArgs(2),
		Long: `Export writes a new module to DIR, in which go test reproduces the failure of a plan.

For the plan of a test, the module holds that test alone, the packages and testdata that it needs, go.mod,
go.sum, the plan and a README. Modules that go.mod replaces with directories are copied to third_party.
For the plan of a built-in scenario, it holds a generated test and the source of this version of zoobreak.`,
		RunE: func(c *cobra.Command, args []string) error { return exportTest(c, args[0], args[1]) },
	}
}

func exportTest(c *cobra.Command, path, dir string) error {
	if r, err := hunt.ReproOf(path); err == nil && ofProgram(r) {
		return usage("%s is the plan of a program, which no Go module can hold; to keep it as a test: %s", path, keepCommand(path))
	}
	if r, err := builtIn(path); err != nil || r != nil {
		if err == nil {
			err = usertest.ExportBuiltIn(r, scenarioText(r), dir)
		}
		if err != nil {
			return usage("%v", err)
		}
		return toldExport(c, r, dir)
	}
	t, r, err := findTest(path)
	if err != nil {
		return err
	}
	if err := t.Export(r, dir); err != nil {
		return usage("%v", err)
	}
	return toldExport(c, r, dir)
}

// builtIn returns what is known of a plan for a built-in scenario; of any other, nothing.
func builtIn(path string) (*hunt.Repro, error) {
	err := besidePlan(path)
	if err != nil {
		return nil, err
	}
	r, err := hunt.LoadRepro(path)
	if err != nil {
		return nil, err
	}
	s, err := find(r.Plan.Scenario)
	if err != nil || r.Package != "" {
		return nil, nil
	}
	if s.HasInProcessGuests() && slices.ContainsFunc(r.Plan.Faults, fault.Clause.NeedsOwnClient) {
		return nil, fmt.Errorf("%s: it pauses or kills clients of %s or changes their clocks, which plain go test cannot do", path, s.Name)
	}
	if _, record, err := hunt.LoadPlan(path); err != nil || record == nil {
		return r, err
	} else if r.Signature == "" { // what a hunt keeps is beside the plan
		r.Rule, r.Class, r.Signature, r.Tier, r.Go, r.Zoobreak = record.Finding.Rule, record.Finding.Class, record.Finding.Signature, record.Tier, record.Go, record.Zoobreak
		r.Engine = record.Engine
		if o, err := hunt.LoadOutcome(filepath.Dir(hunt.PlanPath(path))); err == nil {
			r.Digest, r.Fired = o.Digest, hunt.Fired(o)
		}
	}
	return r, nil
}

// scenarioText is the file that the plan's scenario came from, if it did from one.
func scenarioText(r *hunt.Repro) []byte {
	s, err := find(r.Plan.Scenario)
	if err != nil {
		return nil
	}
	d, _ := source(s)
	return d.text
}

func toldExport(c *cobra.Command, r *hunt.Repro, dir string) error {
	if asJSON(c) {
		return printJSON(c, map[string]any{"type": "export", "dir": dir, "test": r.Plan.Scenario})
	}
	show := cmdline.GoTest{Build: cmdline.Build{Dir: dir, Tags: r.Tags}, Package: "./..."}
	if r.NeedsTierB() {
		show.Zoobreak = self.Program()
	}
	printable.Fprintf(c.OutOrStdout(), "%s is in %s; to see it fail: %s\n", r.Plan.Scenario, dir, show.Command())
	return nil
}
