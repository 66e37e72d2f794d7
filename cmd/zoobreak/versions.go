package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

func versionsCommand() *cobra.Command {
	module := ""
	c := &cobra.Command{
		Use: "versions FILE|zb1:... --module M VERSION...", Short: "Run a saved plan against several versions of a library", Args: cobra.MinimumNArgs(2),
		Long: `Versions runs the plan of a test against each version of a module that the test uses, in a temporary copy:

  fails    the plan fails, or the test's seeds show the same failure
  fixed    its faults fire, and neither other timings nor the test's seeds bring the failure back
  drifted  its faults do not fire, and the test's seeds do not bring the failure back
  unknown  that version does not exist, or the test does not build with it`,
		RunE: func(c *cobra.Command, args []string) error { return versions(c, args[0], module, args[1:]) },
	}
	c.Flags().StringVar(&module, "module", "", "import `path` of the module to vary")
	c.MarkFlagRequired("module")
	return c
}

// tried is what a plan says of a version, as a JSON line.
type tried struct {
	Type    string     `json:"type"`
	Module  string     `json:"module"`
	Version string     `json:"version"`
	State   hunt.State `json:"state"`
	Says    string     `json:"says"`
}

// unknownState is that of a version with which the test cannot be run.
const unknownState hunt.State = "unknown"

func versions(c *cobra.Command, path, module string, all []string) error {
	t, r, err := findTest(path)
	if err != nil {
		return err
	}
	if err := t.Uses(module); err != nil {
		return usage("--module: %v", err)
	}
	tmp, err := os.MkdirTemp("", "zoobreak-versions")
	if err != nil {
		return internal(err)
	}
	defer os.RemoveAll(tmp)
	w := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
	var states []hunt.Kept
	for i, v := range all {
		x := try(t, r, filepath.Join(tmp, fmt.Sprint(i)), module, v)
		states = append(states, hunt.Kept{File: v, State: x.State, Says: x.Says})
		if asJSON(c) {
			err = printJSON(c, x)
		} else {
			_, err = printable.Fprintf(w, "%s\t%s\t%s\n", v, x.State, x.Says)
		}
		if err != nil {
			return internal(err)
		}
	}
	w.Flush()
	return exitWithEach(states)
}

func try(t *usertest.Test, r *hunt.Repro, dir, module, version string) tried {
	x := tried{"version", module, version, unknownState, ""}
	copied, err := t.CopyWith(r, dir, module, version)
	if err != nil {
		x.Says = strings.Join(strings.Fields(err.Error()), " ") // a row has one line
		return x
	}
	// Another version makes other calls, so a plan easily misses there what it hit. It is the copy that is refreshed.
	k := keeper{dir: copied.Dir, path: copied.Path, files: []string{copied.Plan}, repros: []*hunt.Repro{r}, tags: t.Tags}
	told, err := k.ask(true, io.Discard) // of one plan, all is in the error
	if err != nil {
		x.Says = err.Error()
		return x
	}
	x.State, x.Says = told[0].State, told[0].Says
	if x.State == hunt.Expected { // the question is whether the version has it, not whether the test minds
		x.State = hunt.Fails
	}
	return x
}
