package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/export"
	"github.com/zoobreak/zoobreak/scenarios"
)

// defaultPlans is the folder in which reports propose to keep a plan, unless plansEnv names another.
const defaultPlans, plansEnv = "zoobreak-plans", "ZOOBREAK_PLANS_DIR"

// plansFlags are the flags of plans, and what follows "--".
type plansFlags struct {
	refresh    bool
	add        []string
	out, junit string

	program programFlags
	words   []string // the program, or its scenario file; nil for the plans of Go tests

	added []string // the files of --add

	pool        *worker.Pool // see poolFor
	poolClients int
}

// planFailure is what the JSON line of a program's plan says about its failure.
type planFailure struct {
	Rule      string `json:"rule,omitempty"`
	Signature string `json:"signature,omitempty"`
	Drifted   bool   `json:"drifted,omitempty"` // it is a plan near the saved one that fails
	Dir       string `json:"dir,omitempty"`
	Command   string `json:"command,omitempty"`
	Report    string `json:"report,omitempty"` // as the terminal shows it

	shown *reports.Finding
}

// runFolders runs the plans of programs, after it has added those of --add.
func (f *plansFlags) runFolders(c *cobra.Command, folders []string) error {
	if err := (huntFlags{out: f.out}).canWrite("--junit", f.junit); err != nil {
		return usage("%v", err)
	}
	if err := f.addTo(c, folders); err != nil || f.words == nil {
		return err
	}
	s, err := f.scenarioFor(f.program.clients) // its errors matter also if there is no plan yet
	if err != nil {
		return err
	}
	defer f.closePool()
	t, err := newTest(regression.PlansCommand, settingsOf(s), s)
	if err != nil {
		return err
	}
	t.Folders, t.Open = folders, f.open
	t.PlansIn = func(folder string) ([]string, error) {
		return f.plansOf(s, folder, func(note reports.Warning) { fmt.Fprintln(c.ErrOrStderr(), "zoobreak:", note.Message) })
	}
	var all []keptLine
	var endProgress func()
	t.BeforePlan = func(file string) { t.Neighbors, endProgress = neighborOptions(c, s, file, neighbors.Always) }
	t.AfterPlan = func(p regression.Plan) error {
		l, err := f.lineOf(c, t, p)
		endProgress()
		if all = append(all, l); err == nil && asJSON(c) {
			return printJSON(c, l)
		}
		return err
	}
	r, err := t.Run(c.Context())
	if err != nil {
		return exitOrInternal(err)
	}
	if !asJSON(c) {
		printFailedPlans(c, all)
		printKept(c, all)
	}
	if err := savePlansJUnit(f.junit, all); err != nil {
		return internal(err)
	}
	return exitAs(r.Conclusion)
}

func (f *plansFlags) addTo(c *cobra.Command, folders []string) error {
	if len(f.add) > 0 && len(folders) != 1 {
		return usage("--add needs one folder, as in: plans %s --add FINDING", defaultPlans)
	}
	for _, finding := range f.add {
		r, err := hunt.ReproOf(finding)
		if err != nil {
			return usage("--add: %v", err)
		}
		unmade := ownfiles.MakeDir(folders[0], ownfiles.Shared)
		file, _, err := r.Keep(filepath.Join(folders[0], r.FileName()))
		if err = cmp.Or(unmade, err); err != nil {
			return usage("--add: %v", err)
		}
		f.added = append(f.added, file)
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: kept %s\n", file)
		if f.words == nil && ofProgram(r) && !r.Neighbors.Measured() {
			fmt.Fprintln(c.ErrOrStderr(), `zoobreak: note: to measure its neighbors, repeat this before the fix, with the program after "--"`)
		}
	}
	return nil
}

// scenarioFor returns the scenario of what follows "--". That of a program has as many clients as a plan needs.
func (f *plansFlags) scenarioFor(clients int) (*scenarios.Scenario, error) {
	if len(f.words) == 1 && isScenarioFile(f.words[0]) {
		return find(f.words[0])
	}
	program := f.program
	program.clients = clients
	delete(read, programEnv)
	if err := program.register(f.words); err != nil {
		return nil, err
	}
	return find(programScenario)
}

// lineOf describes a plan that has run, and saves its finding. It returns an error only if no other plan could run either.
func (f *plansFlags) lineOf(c *cobra.Command, t *regression.Test, p regression.Plan) (keptLine, error) {
	l := keptLine{Type: "plan", Kept: p.Kept}
	if p.State == hunt.Unreadable {
		return l, p.Err
	}
	if note := changedInputs(p.Repro, p.Exact); note != "" {
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: %s: %s\n", p.File, note)
	}
	if p.State != hunt.Fails {
		return l, nil
	}
	l.Drifted = p.Found.Plan != p.Repro.Plan
	if err := f.saveFailure(&l, p.Found); err != nil {
		return l, err
	}
	return l, f.update(c, t, &l, p.Repro, p.Found)
}

// update rewrites the file of a failing plan, if the user has asked for that. With --refresh, a neighbor that fails takes the
// place of a plan that passes. Both --refresh and --add measure the neighbors of a plan that has no rate.
func (f *plansFlags) update(c *cobra.Command, t *regression.Test, l *keptLine, r *hunt.Repro, found hunt.Found) error {
	isFinding := filepath.Base(hunt.PlanPath(l.File)) == hunt.PlanFile
	if isFinding || !f.refresh && !slices.Contains(f.added, l.File) {
		return nil
	}
	if _, shown := found.Outcome.Find(r.Signature); f.refresh && l.Drifted && r.Signature != "" && !shown {
		l.Says += "; the plan is not replaced, because another signature may be another bug"
		return nil
	}
	l.Refreshed = f.refresh && l.Drifted
	if l.Refreshed {
		found.Original = cmp.Or(r.Neighbors.Unshrunk(), found.Plan)
		r = t.WithOriginal(found)
	}
	_, shown := found.Outcome.Find(r.Signature)
	if !shown || r.Neighbors.Measured() || t.Settings.NoNeighbors {
		return nil
	}
	err := t.Rewrite(c.Context(), f.pool, l.File, r, found)
	if r.Neighbors.Measured() {
		l.Says += "; " + r.Neighbors.String()
	}
	return err
}

// poolFor returns a pool that keeps its snapshots from plan to plan. A worker inherits the scenario as it is when it starts, so a
// program with another number of clients needs a new one.
func (f *plansFlags) poolFor(s *scenarios.Scenario) (_ *worker.Pool, err error) {
	if f.pool == nil || f.poolClients != s.Clients {
		f.closePool()
		f.poolClients = s.Clients
		f.pool, err = newPool(1)
	}
	return f.pool, err
}

func (f *plansFlags) closePool() {
	if f.pool != nil {
		f.pool.Close()
		f.pool = nil
	}
}

func (f *plansFlags) open(r *hunt.Repro) (*scenarios.Scenario, *worker.Pool, error) {
	s, err := f.scenarioFor(r.Plan.Clients)
	switch {
	case err != nil:
	case !scenarios.Owns(s, r.Plan.Scenario):
		err = fmt.Errorf("it is a plan of the scenario %s, and what follows \"--\" is %s", r.Plan.Scenario, s.Name)
	case s.HasInProcessGuests():
		err = errors.New("its scenario has in-process guests; use replay")
	default:
		err = s.Admit(r.Plan)
	}
	if err != nil {
		return nil, nil, err
	}
	pool, err := f.poolFor(s)
	return s, pool, err
}

// saveFailure saves the finding of a plan with its reports.
func (f *plansFlags) saveFailure(l *keptLine, found hunt.Found) (err error) {
	if err := hunt.MakeOut(f.out); err != nil {
		return err
	}
	if l.Dir, err = publish(found, outOfPlan(f.out, l.File), false); err != nil {
		return err
	}
	shown := reportOf(found, l.Dir)
	shown.MoreCommands = slices.DeleteFunc(shown.MoreCommands, func(d reports.Detail) bool { return d.Label == toKeep })
	var text bytes.Buffer
	if err := reports.Text(&text, shown); err != nil {
		return err
	}
	l.Rule, l.Signature = found.Finding.Rule, found.Finding.Signature
	l.Command, l.Report, l.shown = shown.Command, text.String(), &shown
	return nil
}

func printFailedPlans(c *cobra.Command, all []keptLine) {
	for _, l := range all {
		if l.shown != nil {
			printable.Fprintf(c.OutOrStdout(), "%s fails:\n", l.File)
			reports.Brief(c.OutOrStdout(), *l.shown)
			fmt.Fprintln(c.OutOrStdout())
		}
	}
}

// savePlansJUnit makes a test of each plan. One that has drifted or cannot be read is an error.
func savePlansJUnit(file string, all []keptLine) error {
	if file == "" {
		return nil
	}
	suite := export.Suite{Name: "plans"}
	for _, l := range all {
		t := export.Test{Name: filepath.ToSlash(filepath.Join(l.Package, l.File))}
		switch v := verdict.Decide(l.Result()); {
		case l.shown != nil:
			t.Findings = []reports.Finding{*l.shown}
		case l.State == engine.Foreign:
			t.Skipped = l.Says
		case v.Status != verdict.Pass:
			t.Error = v.Explain(false)
		}
		suite.Tests = append(suite.Tests, t)
	}
	var b bytes.Buffer
	if err := export.JUnit(&b, []export.Suite{suite}); err != nil {
		return err
	}
	return ownfiles.WriteNamed(file, b.Bytes())
}

// needsItsProgram says so if a folder that was given without "--" has the plans of a program.
func needsItsProgram(folders []string) error {
	for _, folder := range folders {
		files, _ := hunt.PlansIn(folder) // it may be a pattern of packages
		for _, file := range files {
			if r, err := hunt.ReproOf(file); err == nil && ofProgram(r) {
				return usage("%s is the plan of a program; give that, or its scenario file, after \"--\"", file)
			}
		}
	}
	return nil
}

// ofProgram reports whether a plan needs a program or a scenario file after "--".
func ofProgram(r *hunt.Repro) bool {
	builtIn := isApache(r.Plan.Scenario) || slices.ContainsFunc(builtInScenarios(), func(s *scenarios.Scenario) bool { return s.Name == r.Plan.Scenario })
	return r.Package == "" && !builtIn && (r.Tier == processTier || r.Plan.Scenario == programScenario)
}
