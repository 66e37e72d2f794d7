package main

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/explain"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/export"
)

// forOthers are files that report writes when it is asked to, for tools of others.
var forOthers = []struct {
	flag, file, about string
	write             func(io.Writer, reports.Finding) error
}{
	{"perfetto", "perfetto.json", "a trace for ui.perfetto.dev", export.Perfetto},
	{"shiviz", "shiviz.log", "events with vector clocks, for ShiViz", export.ShiViz},
	{"graphviz", "happens-before.dot", "the happens-before graph of the timeline, for Graphviz", export.Graphviz},
	{"mermaid", "story.mmd", "the timeline as a Mermaid sequence diagram", reports.Mermaid},
	{"edn", "history.edn", "the history in Jepsen's format", writeEDN},
}

func writeEDN(w io.Writer, f reports.Finding) (err error) {
	if f.Outcome.History != nil {
		_, err = edn.Write(w, f.Outcome.History)
	}
	return err
}

func reportCommand() *cobra.Command {
	wanted := make([]bool, len(forOthers))
	c := &cobra.Command{
		Use: "report DIR...", Short: "Regenerate the reports of a finding, or export it for other tools", Args: cobra.MinimumNArgs(1),
		Long: `Report reads a finding's JSON files and writes report.html, report.md, report.txt, and the timeline and
measures plots as SVG and PNG. It runs nothing. For a hunt's directory it writes index.html and its plots.`,
		RunE: func(c *cobra.Command, args []string) error {
			for _, dir := range args {
				if err := report(c, filepath.Clean(dir), wanted); err != nil {
					return err
				}
			}
			return nil
		},
	}
	for i, x := range forOthers {
		c.Flags().BoolVar(&wanted[i], x.flag, false, "also write "+x.file+", "+x.about)
	}
	return c
}

func report(c *cobra.Command, dir string, wanted []bool) error {
	if _, err := os.Stat(filepath.Join(dir, hunt.FindingFile)); err != nil {
		if exists(filepath.Join(dir, reports.CampaignFile)) {
			return reportCampaign(c, dir)
		}
		return usage("%v", err)
	}
	f, err := render(dir)
	if err != nil {
		return usage("%v", err)
	}
	for i, x := range forOthers {
		if !wanted[i] {
			continue
		}
		var b bytes.Buffer
		if err := x.write(&b, f); err != nil {
			return internal(err)
		}
		if err := ownfiles.WriteFile(filepath.Join(dir, x.file), b.Bytes()); err != nil {
			return internal(err)
		}
	}
	return tellReport(c, f.Headline(), dir, hunt.PageFile)
}

func tellReport(c *cobra.Command, title, dir, file string) error {
	page := filepath.Join(dir, file)
	if asJSON(c) {
		return printJSON(c, reportLine{"report", title, dir, page})
	}
	printable.Fprintf(c.OutOrStdout(), "%s\nreport:  %s\n", title, page)
	return nil
}

// reportLine is the JSON line of a finding whose reports were written.
type reportLine struct {
	Type  string `json:"type"`
	Title string `json:"title"`
	Dir   string `json:"dir"`
	Page  string `json:"page"`
}

// render writes everything that people read of a finding into its directory.
func render(dir string) (reports.Finding, error) {
	return renderReports(dir, dir, whereabouts{ofHunt: reportdir.IsOfHunt(dir)}, reportdir.Plots)
}

// whereabouts is what the files of a finding do not say about their directory.
type whereabouts struct {
	ofHunt  bool   // the page of its hunt is, or will be, beside it
	command string // see reports.Finding.FromFolder
}

// plotter writes the plots of a finding into its directory.
type plotter func(dir string, f reports.Finding) error

// plotsIf returns a plotter that does nothing unless plots are wanted.
func plotsIf(wanted bool, plot plotter) plotter {
	if !wanted {
		return func(string, reports.Finding) error { return nil }
	}
	return plot
}

// renderReports is render with a choice of plots. The commands in the reports call the directory named.
func renderReports(dir, named string, w whereabouts, plot plotter) (reports.Finding, error) {
	f, err := hunt.Open(dir)
	if err != nil {
		return f, err
	}
	f.OfHunt, f.FromFolder = w.ofHunt, w.command
	return renderOpened(f, dir, named, plot)
}

// renderOpened is renderReports for a finding that has been read.
func renderOpened(f reports.Finding, dir, named string, plot plotter) (reports.Finding, error) {
	f.Decode()
	addCommands(&f, named)
	f.Dir, f.Files = named, outputFiles(dir)
	if f.Outcome.Tier != processTier && len(f.Arguments) == 0 { // a module would lack the programs
		if r, err := builtIn(dir); err == nil && r != nil {
			f.Export = zoobreak("export", cmdline.Path(named), "repro").String()
		}
	}
	explainFinding(&f)
	return f, cmp.Or(plot(dir, f), hunt.Render(dir, f)) // the page includes the plot
}

// explanations are put together once: a hunt renders each finding twice, and that takes longer than many a run.
var explanations = sync.OnceValue(func() *explain.Book { return explain.Open(listed()) })

// explainFinding adds to a finding what there is to know of the mistake or recipe that was run, which its
// title then names, and of the rule that is broken.
func explainFinding(f *reports.Finding) {
	book, told := explanations(), map[string]bool{}
	known := explainApacheBug(f)
	for _, name := range []string{f.Outcome.Scenario, f.Finding.Rule} {
		for _, e := range book.Find(name) {
			if name != f.Finding.Rule && e.Kind != "mistake" && e.Name != name { // a scenario may be called like a recipe, or like a checker
				continue
			}
			if e.Kind == "pattern" || e.Kind == "warning" && name != f.Finding.Rule {
				continue
			}
			told[e.Kind+" "+e.Name] = true
			f.Explained = append(f.Explained, explanation(e, known || told[e.StepsOf]))
			if e.Kind == "mistake" {
				f.Title = "Naive recipe " + e.Name + ", " + e.Summary + ": " + f.Shape()
			}
		}
	}
}

// explanation is an entry as reports show it; steps that stand there already are left out.
func explanation(e *explain.Entry, repeats bool) reports.Explanation {
	x := reports.Explanation{Title: e.Label() + ": " + e.Summary, Text: e.Text, Steps: e.Steps, StepsOf: explain.Readable(e.StepsOf), Fix: e.Fix}
	if repeats {
		x.Steps = nil
	}
	for _, d := range e.Details {
		x.Details = append(x.Details, reports.Detail(d))
	}
	return x
}
