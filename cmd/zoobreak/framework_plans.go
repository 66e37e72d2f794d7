package main

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/neighbors"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// planRunner returns what the command plans would use for the test's program.
func (t *frameworkTest) planRunner() *plansFlags {
	return &plansFlags{out: t.out, program: t.scenario.program, words: t.scenario.words}
}

// runSavedPlans runs the plans of the test's folders, until one decides the test.
func (t *frameworkTest) runSavedPlans() error {
	runner := t.planRunner()
	defer runner.closePool()
	var files []string
	for _, folder := range distinctFolders(t.test.folders) {
		var notes strings.Builder
		plans, err := runner.plansOf(t.scenario.Name, folder, &notes)
		if err != nil {
			return usage("%v", err)
		}
		for note := range strings.Lines(notes.String()) {
			t.result.warn("%s", strings.TrimPrefix(strings.TrimSpace(note), "zoobreak: "))
		}
		files = append(files, plans...)
	}
	when := neighbors.Always
	if t.test.expect != "" { // the seeds follow anyway, unless the plan itself shows it
		when = neighbors.IfDrifted
	}
	for i, file := range files {
		t.progress.set("saved plan %d of %d", i+1, len(files))
		if err := t.runPlan(runner, file, when); err != nil {
			return err
		}
		if t.result.Verdict == testPassed || t.result.Verdict == testFailed && !t.keepGoing {
			break
		}
	}
	_, err := runner.scenarioFor(runner.program.clients) // a plan may have had another number of clients
	return err
}

// distinctFolders returns those that exist.
func distinctFolders(all []string) (folders []string) {
	for _, folder := range all {
		if folder = filepath.Clean(folder); exists(folder) && !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return folders
}

// runGivenPlan runs the plan of --plan. A build tool gives it to every test that it selects, such as each case of a
// parameterized test, so the others skip it.
func (t *frameworkTest) runGivenPlan() error {
	if exists(t.test.plan) && t.isOfAnotherTest(t.test.plan) {
		t.result.conclude(testSkipped, "%s is a plan of another test", t.test.plan)
		return nil
	}
	runner := t.planRunner()
	defer runner.closePool()
	t.progress.set("running the plan")
	if err := t.runPlan(runner, t.test.plan, neighbors.IfSaved); err != nil {
		return err
	}
	t.concludeFromPlans()
	return nil
}

func (t *frameworkTest) isOfAnotherTest(plan string) bool {
	dir := filepath.Dir(filepath.Clean(plan))
	if slices.ContainsFunc(t.test.folders, func(folder string) bool { return within(folder, dir) && within(dir, folder) }) {
		return false
	}
	for root := filepath.Clean(t.test.folders[0]); root != filepath.Dir(root); root = filepath.Dir(root) {
		if filepath.Base(root) == defaultPlans {
			return within(root, dir) && !within(dir, root)
		}
	}
	return false
}

func (t *frameworkTest) runPlan(runner *plansFlags, file string, when neighbors.When) error {
	r, s, err := runner.open(file)
	if err != nil {
		return usage("the plan %s is unreadable: %v", file, err)
	}
	pool, err := runner.poolFor(s)
	if err != nil {
		return err
	}
	o := t.neighborOptions(s, filepath.Base(file)+" passes", when)
	x, err := private.Of(r).Check(t.c.Context(), r, pool, worker.Request{HistoryOfFailure: true, History: r.Inputs != nil}, o)
	if err != nil {
		return internal(err)
	}
	t.result.Plans++
	t.noteAccepted(x.Outcome)
	if i := slices.IndexFunc(x.Outcome.Findings(), t.expects); i >= 0 {
		x.State, x.Finding = campaign.Fails, x.Outcome.Findings()[i]
	}
	switch {
	case x.State == campaign.Drifted:
		t.result.warn("the plan %s has drifted, and tests nothing: %s", file, x.Says)
		return nil
	case x.State != campaign.Fails:
		t.decisivePlans++
		t.result.printf("%s: %s: %s\n", file, x.State, x.Says)
		return nil
	case t.test.expect != "" && !t.expects(x.Finding): // other findings are ignored then
		return nil
	}
	found := campaign.Seen(s, x.Plan, x.Outcome, x.Finding)
	found.Reproduced, found.Of, found.Variants = 1, 1, 1
	if x.Plan != r.Plan {
		found.Notes = append(found.Notes, x.Note)
	}
	found.FindCause(pool)
	t.report(found, file, filepath.Join(t.out, "plans", planName(file)))
	return nil
}

// planName tells the reports of saved plans apart, since two may have one signature.
func planName(file string) string {
	if campaign.IsLine(file) {
		return "line"
	}
	return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
}

// neighborOptions returns the options for one plan. Its progress begins with why.
func (t *frameworkTest) neighborOptions(s *scenarios.Scenario, why string, when neighbors.When) neighbors.Options {
	return neighbors.Options{
		Scenario: s, When: when, Effort: neighbors.OfTest, Accepted: slices.Concat(t.accepted, expectations([]*scenarios.Scenario{s})),
		Progress: func(p neighbors.Progress) { t.progress.set("%s; %s", why, p.String()) },
	}
}

// noteAccepted marks the acceptances that the run of a plan needed, and warns of the bugs that they hide.
func (t *frameworkTest) noteAccepted(o *outcome.Outcome) {
	for _, f := range o.Findings() {
		for _, pattern := range t.accepted {
			if verdict.Pattern(pattern).Selects(f) {
				t.neededInPlans = append(t.neededInPlans, pattern)
			}
		}
		if verdict.HidesBug(t.accepted, f) && !t.expects(f) {
			w := verdict.HiddenBug(f)
			t.result.warn("in a saved plan, %s; %s", w.Message, w.Remedy)
		}
	}
}

// concludeFromPlans gives the verdict of a test that runs no seeds, unless a plan has given it.
func (t *frameworkTest) concludeFromPlans() {
	switch r := &t.result; {
	case r.Verdict != "":
	case r.Plans == 0:
		r.conclude(testSkipped, "it has no saved plans to run, and no seeds")
	case t.test.expect != "":
		r.conclude(testFailed, "%q is expected, and no plan shows it", t.test.expect)
	case t.decisivePlans == 0:
		r.conclude(testUndecided, "nothing was tested: %s", r.Warnings[len(r.Warnings)-1])
	default:
		r.conclude(testPassed, "%s passed, and no seed was run", count(t.decisivePlans, "plan"))
	}
}

// keepPlan saves the plan of a finding in the test's folder. It measures the neighbors afterwards, so that the plan outlives
// a test that is killed meanwhile.
func (t *frameworkTest) keepPlan(f campaign.Found, pool *worker.Pool) (string, error) {
	r := f.Repro("")
	r.Neighbors = &neighbors.Stored{Original: f.Original}
	file, isNew, err := keepIn(t.test.folders[0], r)
	if err != nil || !isNew || t.shrink == 0 || t.expects(f.Finding) { // a test that expects a finding hunts for it
		return file, err
	}
	o := t.neighborOptions(f.Scenario, "keeping the plan", neighbors.Always)
	o.Budget = private.Of(&f).Budget
	if err := private.Of(r).Measure(t.c.Context(), r, pool, o); err != nil {
		t.result.warn("the neighbors of the plan were not measured: %v", err)
	}
	return file, campaign.WriteFile(file, r.JSON())
}
