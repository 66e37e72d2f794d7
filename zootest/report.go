package zootest

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

var reportFlag = boolean("report", "with a seed or a plan: write its report and plots, even if it passes")

// writeReport writes the directory of a finding, and lists in w the files to open first.
func (h *goTest) writeReport(w io.Writer, f hunt.Found) error {
	f.Package, f.Tags = thisPackage(), buildTags()
	root, err := filepath.Abs(out(h.t)) // the reader need not be in the package's directory
	if err != nil {
		return err
	}
	name := findingName(h.t.Name(), f)
	if err := f.SaveAs(root, name); err != nil {
		return err
	}
	dir := filepath.Join(root, name)
	saved, err := hunt.Open(dir)
	if err != nil {
		return err
	}
	saved.Dir = filepath.Join(out(h.t), name)
	saved.FromFolder = h.replayCommand(f.Scenario, filepath.Join(saved.Dir, hunt.PlanFile)).String()
	if err := cmp.Or(reportdir.Plots(dir, saved), hunt.Render(dir, saved)); err != nil {
		return err
	}
	listReport(w, dir, h.inFull())
	return writeOrder(w, dir, &hunt.Subject{Scenario: f.Scenario, Plan: f.Plan, Finding: saved})
}

// writeOverview writes the page of a hunt that has passed, and returns the line that names it.
func (h *goTest) writeOverview(r *regression.Result, p regression.Pass) string {
	root, err := filepath.Abs(out(h.t))
	dir := filepath.Join(root, fileStem(h.t.Name()))
	if err = cmp.Or(err, hunt.MakeOut(root)); err == nil {
		err = reportdir.Hunt(dir, r.Overview(p))
	}
	if err != nil {
		h.warn(regression.Warning(warnings.MachineLimit, "report", "writing the report of the hunt: %v", err))
		return ""
	}
	return "\nReport: " + printable.Line(filepath.Join(dir, reports.CampaignPage))
}

func listReport(w io.Writer, dir string, withPlots bool) {
	printable.Fprintf(w, "  Report:        %s\n", filepath.Join(dir, hunt.PageFile))
	if plots := reportdir.PlotFiles(dir); withPlots && len(plots) > 0 {
		printable.Fprintf(w, "  Plots:         %s\n", filepath.Join(dir, strings.Join(plots, " and ")))
	}
}

// writeOrder writes Porcupine's drawing, if the operations on some object have no linearization.
func writeOrder(w io.Writer, dir string, s *hunt.Subject) error {
	order, err := s.Order()
	if err != nil || order == nil || order.Verdict != outcome.Fail {
		return err
	}
	file := filepath.Join(dir, reports.OrderPage)
	printable.Fprintf(w, "  Porcupine:     %s\n", file)
	return ownfiles.WriteFile(file, order.Page)
}

// wantsReport reads -zoobreak.report, and fails the test if no single run is named.
func (h *goTest) wantsReport() bool {
	h.t.Helper()
	wanted := isOn(h.t, "report", *reportFlag, false)
	if wanted && !h.hasPlan() && chosen(h.t) != "seed" {
		h.t.Fatal("zootest: -zoobreak.report needs -zoobreak.seed or -zoobreak.plan: a report shows one run")
	}
	return wanted
}

func (h *goTest) hasPlan() bool { return *planFlag != "" || inlineFor(h.t.Name()) != nil }

// reportRun runs the given seed or plan once more, because a run that passes keeps no history, and writes its reports.
// It prints their paths, because the log of a test that passes is shown only under -v.
func (h *goTest) reportRun() {
	h.t.Helper()
	o, err := h.pool.RunFresh(h.trialToReport())
	refuse(h.t, "report", err)
	root, err := filepath.Abs(out(h.t))
	refuse(h.t, "report", err)
	refuse(h.t, "report", hunt.MakeOut(root))
	dir := filepath.Join(root, fileStem(h.t.Name())+hunt.FileName("-seed-"+o.Seed))
	again := h.replayCommand(h.scenario, filepath.Join(dir, hunt.PlanFile))
	refuse(h.t, "report", reportdir.Run(dir, h.scenario, o, again.String()))
	printable.Fprintf(os.Stdout, "zootest: %s, seed %s, the whole run:\n", h.t.Name(), o.Seed)
	listReport(os.Stdout, dir, true)
	if all := o.Findings(); len(all) > 0 && o.History != nil {
		plan, err := scenarios.ParsePlan(o.Plan)
		refuse(h.t, "report", err)
		finding := reports.Finding{Outcome: o, Record: reports.Record{Finding: hunt.Telling(all)}}
		refuse(h.t, "report", writeOrder(os.Stdout, dir, &hunt.Subject{Scenario: h.scenario, Plan: plan, Finding: finding}))
	}
}

func (h *goTest) trialToReport() trial.Trial {
	h.t.Helper()
	plan := h.planToLookAt() // which may change the form
	return trial.ProfileOf(h.scenario).Trial(trial.Direct, plan, trial.History|trial.CallSites)
}

// planOfSeed returns the plan of the run that stands for -zoobreak.seed in a hunt: the one that fails, or else the first.
// The test takes the form of that run.
func (h *goTest) planOfSeed() *scenarios.Plan {
	h.t.Helper()
	seed, err := scenarios.ParseSeed(*seedFlag)
	refuse(h.t, "seed", err)
	c := &hunt.Config{Pool: h.pool, Accept: h.test.Patterns(), Wanted: string(h.test.Expect), Second: h.second}
	run, err := c.RunSeed(h.scenario, trial.New(h.scenario.Name, trial.Source{Seed: seed, Schedule: schedule(h.t)}, 0))
	if err == nil && run.Plan == nil {
		run.Plan, err = h.scenario.DrawSeed(seed)
	}
	refuse(h.t, "seed", err)
	h.use(run.Scenario)
	return run.Plan
}
