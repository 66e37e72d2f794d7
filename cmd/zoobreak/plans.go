package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

func plansCommand() *cobra.Command {
	var f plansFlags
	c := &cobra.Command{
		Use: "plans [PACKAGE...|DIR...]", Short: "Run saved plans as regression tests, and classify each",
		Long: `Plans runs the plans in each folder DIR against the program or scenario file after "--". Without "--", it runs
those that Go tests have saved under testdata/zoobreak of the given packages (default: .). It prints the state of each:

  fails       it still fails, or one of its neighbors shows its failure
  expected    it shows what its test expects or accepts
  fixed       neither it nor its neighbors show the failure: it is a regression test
  drifted     its faults no longer do what they did, and its neighbors cannot decide: it tests nothing
  foreign     it was saved on another architecture, and shows nothing on this one
  unreadable  it is not a plan, or its test cannot run it

Neighbors are plans near a saved one, which find its failure again after the code has changed. With the program
after "--", --add measures how often they fail, so keep a plan before you fix its bug.
For a Go test, --refresh also searches its seeds for the same failure.`,
		Example: `  zoobreak plans zoobreak-plans --add zoobreak-out/program-registered-once-9fe1 -- python3 worker.py
  zoobreak plans zoobreak-plans -- python3 worker.py
  zoobreak plans ./...`,
		RunE: func(c *cobra.Command, args []string) error {
			if f.words != nil || len(f.add) > 0 {
				return f.runFolders(c, args)
			}
			if f.junit != "" || c.Flags().Changed("out") {
				return usage("--junit and --out go with a program after \"--\"")
			}
			if err := needsItsProgram(args); err != nil {
				return err
			}
			return plans(c, args, f)
		},
	}
	c.Flags().BoolVar(&f.refresh, "refresh", false, "search for the failure that a plan no longer shows, and replace the plan if it is found")
	c.Flags().StringArrayVar(&f.add, "add", nil, "first keep the plan of this `finding`, a directory or a zb1: line, in DIR; repeatable")
	c.Flags().StringVar(&f.out, "out", defaultOut, "with a program: `directory` for the reports of plans that fail")
	c.Flags().StringVar(&f.junit, "junit", "", "with a program: write a JUnit report to this `file`")
	return acceptProgram(c, func(program programFlags, before, words []string) ([]string, error) {
		if len(before) == 0 {
			if !slices.ContainsFunc(words, func(w string) bool { _, err := exec.LookPath(w); return err == nil || isScenarioFile(w) }) {
				return words, program.unused(c) // they are packages
			}
			return nil, usage("give the folder of plans before \"--\", as in: plans %s -- PROGRAM", defaultPlans)
		}
		if f.program, f.words = program, words; len(words) == 1 && isScenarioFile(words[0]) {
			return before, program.unused(c)
		}
		return before, nil
	})
}

// keptLine is the JSON line of a saved plan.
type keptLine struct {
	Type    string `json:"type"`
	Package string `json:"package"`
	hunt.Kept
	planFailure
}

func plans(c *cobra.Command, args []string, f plansFlags) error {
	if len(args) == 0 {
		args = []string{"."}
	}
	dirs, err := withPlans(args)
	if err != nil {
		return err
	}
	env, stop := progress.Relay(os.Stderr)
	defer stop()
	var all []keptLine
	for _, d := range dirs {
		d.env = env
		lines, err := d.ask(f.refresh, c.ErrOrStderr())
		if err != nil {
			return err
		}
		all = append(all, lines...)
	}
	if asJSON(c) {
		for _, l := range all {
			if err := printJSON(c, l); err != nil {
				return internal(err)
			}
		}
	} else {
		printKept(c, all)
	}
	var states []hunt.Kept
	for _, l := range all {
		states = append(states, l.Kept)
	}
	return exitAs(regression.ConcludePlans(states))
}

// keeper is a package, and those of its saved plans that one build of its tests can run.
type keeper struct {
	dir, path string
	files     []string      // below dir
	repros    []*hunt.Repro // of each file; nil if it is unreadable
	tags      []string      // with which the tests of these plans are built
	env       []string      // more variables for those tests
}

func withPlans(patterns []string) (all []keeper, err error) {
	if err := self.NeedGo(); err != nil {
		return nil, usage("plans runs tests: %v", err)
	}
	var complaint bytes.Buffer
	// With -e a package is listed even if all of its files need build tags.
	list := exec.Command("go", append([]string{"list", "-e", "-find", "-json=Dir,ImportPath,Error"}, patterns...)...)
	list.Stderr = &complaint
	out, err := list.Output()
	if err != nil {
		return nil, usage("%v: %s", err, strings.TrimSpace(complaint.String()))
	}
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		var p struct {
			Dir, ImportPath string
			Error           *struct{ Err string }
		}
		if err := d.Decode(&p); err != nil {
			return nil, internal(err)
		}
		keepers := keepersOf(p.Dir, p.ImportPath)
		if p.Error != nil && (p.Dir == "" || len(keepers) == 0) {
			return nil, usage("%s", p.Error.Err)
		}
		all = append(all, keepers...)
	}
	return all, nil
}

// keepersOf groups the saved plans of a package by their build tags.
func keepersOf(dir, path string) (all []keeper) {
	files, _ := hunt.PlansIn(filepath.Join(dir, hunt.KeptDir)) // without it there are none
	for _, f := range files {
		file, k := filepath.Join(hunt.KeptDir, filepath.Base(f)), keeper{dir: dir, path: path}
		r, err := hunt.LoadRepro(f)
		if err == nil {
			k.tags = r.Tags
		}
		i := slices.IndexFunc(all, func(other keeper) bool { return slices.Equal(other.tags, k.tags) })
		if i < 0 {
			i, all = len(all), append(all, k)
		}
		all[i].files, all[i].repros = append(all[i].files, file), append(all[i].repros, r)
	}
	return all
}

// ask runs the tests that the plans are for, and lets them tell. A file of which nobody tells is of a test that is gone, or
// that has failed: then what the tests have printed goes to complaints.
func (k keeper) ask(refresh bool, complaints io.Writer) ([]keptLine, error) {
	dir, err := os.MkdirTemp("", "zoobreak-plans")
	if err != nil {
		return nil, internal(err)
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "told")
	test, err := goTestIn(k.dir, savesABuild(), k.tags, "-count=1", "-timeout=0", "-run", k.pattern(), ".") // a refresh hunts for each plan
	if err != nil {
		return nil, err
	}
	test.Env = slices.Concat(test.Environ(), k.env, []string{hunt.PlansEnv + "=" + file})
	if refresh {
		test.Env = append(test.Env, hunt.RefreshEnv+"=true")
	}
	out, err := lifeline.CombinedOutput(test)
	var failed *exec.ExitError
	if err != nil && !errors.As(err, &failed) {
		return nil, usage("%v", err)
	}
	told, wrong := hunt.ReadKept(file)
	if wrong != nil {
		return nil, internal(wrong)
	}
	if err != nil && len(told) == 0 {
		return nil, usageWithOutput(out, "the tests of %s failed before running their plans: %v", k.path, err)
	}
	untold := "no test runs it"
	if err != nil && len(told) < len(k.files) {
		untold = "not run, because a test failed first"
		fmt.Fprintf(complaints, "zoobreak: the tests of %s did not run all their plans: %v\n%s", k.path, err, out)
	}
	var all []keptLine
	for _, f := range k.files {
		at := slices.IndexFunc(told, func(t hunt.Kept) bool { return t.File == f })
		if at < 0 {
			told, at = append(told, hunt.Kept{File: f, State: hunt.Unreadable, Says: untold}), len(told)
		}
		all = append(all, keptLine{Type: "plan", Package: k.path, Kept: told[at]})
	}
	return all, nil
}

// savesABuild reports whether the tests can be built on the deterministic runtime at once. Otherwise each decides for itself.
func savesABuild() bool {
	if asked, _ := parseTier(os.Getenv(tierEnv)); asked == tierA {
		return false
	}
	_, unavailable := exactToolchain("")
	return unavailable == nil
}

// pattern means the tests whose plans can be read; of a file that cannot, its name says which test it is for.
func (k keeper) pattern() string {
	var names []string
	for i, f := range k.files {
		name, _, _ := strings.Cut(strings.TrimSuffix(filepath.Base(f), ".json"), "-")
		if r := k.repros[i]; r != nil {
			name, _, _ = strings.Cut(r.Plan.Scenario, "/")
		}
		names = append(names, name)
	}
	sorting.Values(names)
	return "^(" + strings.Join(slices.Compact(names), "|") + ")$"
}

func printKept(c *cobra.Command, all []keptLine) {
	w := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
	counts := map[hunt.State]int{}
	for _, l := range all {
		says := l.Says
		if l.Refreshed {
			says = "refreshed: " + says
		}
		counts[l.State]++
		printable.Fprintf(w, "%s\t%s\t%s\t%s\n", l.State, cmp.Or(l.Package, filepath.Dir(l.File)), filepath.Base(l.File), says)
	}
	w.Flush()
	foreign := ""
	if n := counts[engine.Foreign]; n > 0 {
		foreign = fmt.Sprintf(", %d foreign", n)
	}
	fmt.Fprintf(c.OutOrStdout(), "%s: %d fail, %d expected, %d fixed, %d drifted, %d unreadable%s\n", count(len(all), "plan"),
		counts[hunt.Fails], counts[hunt.Expected], counts[hunt.Fixed], counts[hunt.Drifted], counts[hunt.Unreadable], foreign)
}
