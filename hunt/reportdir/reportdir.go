package reportdir

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/plots"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// The files of the plots, without their extensions.
const Timeline, Measures = "timeline", "measures"

// Plots writes both plots of a finding, as SVG and PNG. One that would be empty is left out.
func Plots(dir string, f reports.Finding) error {
	return cmp.Or(writeTimeline(dir, f), writeMeasures(dir, f.Outcome))
}

// PlotFiles names the plots that a directory has, as SVG.
func PlotFiles(dir string) []string {
	return slices.DeleteFunc([]string{Timeline + ".svg", Measures + ".svg"}, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err != nil
	})
}

// MissingPlots is Plots after LinkRun, which may have brought the measures.
func MissingPlots(dir string, f reports.Finding) error {
	if _, err := os.Stat(filepath.Join(dir, Measures+".png")); err != nil {
		return Plots(dir, f)
	}
	return writeTimeline(dir, f)
}

func writeTimeline(dir string, f reports.Finding) error {
	plot := plots.NewTimeline(f)
	if plot.Empty() {
		return nil
	}
	return writePlot(filepath.Join(dir, Timeline), plot.Draw)
}

func writeMeasures(dir string, o *outcome.Outcome) error {
	if !plots.HasMeasures(o) {
		return nil
	}
	return writePlot(filepath.Join(dir, Measures), func(format plots.Format) ([]byte, error) { return plots.Measures(o, format) })
}

func writePlot(stem string, draw func(plots.Format) ([]byte, error)) error {
	for _, format := range []plots.Format{plots.SVG, plots.PNG} {
		picture, err := draw(format)
		if err != nil {
			return err
		}
		if err := ownfiles.WriteFile(stem+"."+string(format), picture); err != nil {
			return err
		}
	}
	return nil
}

// Run writes the plan, the outcome, the reports and the plots of one run, whatever its verdict. Command repeats the run.
func Run(dir string, s *scenarios.Scenario, o *outcome.Outcome, command string) error {
	if err := cmp.Or(ownfiles.Check(dir), os.MkdirAll(dir, 0o777)); err != nil {
		return err
	}
	if err := ownfiles.WriteFile(filepath.Join(dir, hunt.PlanFile), planToSave(o)); err != nil {
		return err
	}
	if err := hunt.SaveOutcome(dir, o); err != nil {
		return err
	}
	f := reportOf(s, o, command)
	return cmp.Or(Plots(dir, f), hunt.Render(dir, f))
}

// planToSave adds to the plan of a run what its real processes saw of this copy of the project, and their architecture.
func planToSave(o *outcome.Outcome) []byte {
	p, err := scenarios.ParsePlan(o.Plan)
	if err != nil || o.History == nil || o.History.Checkout == nil {
		return append(o.Plan, '\n')
	}
	p.Checkout, p.Architecture = o.History.Checkout, abi.InPlans
	return p.JSON()
}

// reportOf is about the chief finding of a run, or else about a contradiction that was excused.
func reportOf(s *scenarios.Scenario, o *outcome.Outcome, command string) reports.Finding {
	finding := outcome.Finding{Message: cmp.Or(o.Reason, declared.Seen(o.Recipes), "Every rule that was checked held.")}
	if all := o.Findings(); len(all) > 0 {
		finding = hunt.Telling(all)
	} else if i := slices.IndexFunc(o.Checks, func(c outcome.Check) bool { return len(c.Excused) > 0 }); i >= 0 {
		example := o.Checks[i].Excused[0]
		finding.Message, finding.Evidence = finding.Message+" For example, "+example.Message+".", example.Evidence
	}
	plan, err := scenarios.ParsePlan(o.Plan)
	if err != nil { // a worker that was lost returns none
		return reports.Finding{Outcome: o, Record: reports.Record{Finding: finding, Command: command}}
	}
	found := hunt.Seen(s, plan, o, finding)
	return found.Report(command)
}
