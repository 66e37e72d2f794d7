package hunt

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/page"
)

// The rendered files of a finding.
const (
	TextFile     = "report.txt"
	MarkdownFile = "report.md"
	PageFile     = "report.html"
)

// Report returns the finding as reports render it. Command is what replays it.
func (f *Found) Report(command string) reports.Finding {
	r := reportOf(f.Record(), f.Outcome)
	r.Command = command
	return r
}

// reportOf joins a record and its run, for Found.Report and Open alike.
func reportOf(r reports.Record, o *outcome.Outcome) reports.Finding {
	f := reports.Finding{Record: r, Outcome: o, Versions: r.Go, Severity: card.Severity(r.Finding.Rule)}
	f.Program = cmp.Or(r.Program, r.Scenario)
	if r.Program != "" && r.Command != "" { // the report of a framework's test shows the test's command, and no zoobreak command
		f.Arguments = nil
	}
	if r.Zoobreak != "" {
		f.Versions = "zoobreak " + r.Zoobreak + ", " + r.Go
	}
	if o.Tier == "" { // a lost worker could not say
		known := *o
		known.Exact, known.Tier = r.Exact, r.Tier
		f.Outcome = &known
	}
	return f
}

// notes are the caveats that a reader must know.
func (f *Found) notes() (notes []string) {
	notes = slices.Concat(limitNotes(f.Outcome, f.Finding), mistakeNotes(f.Outcome), f.lostReplyNotes(), f.Notes)
	switch differ, why := max(f.Mismatches, f.Of-f.Reproduced), whyReplaysDiffer[f.profile().Tier]; {
	case differ == 0:
	case f.Unconfirmed() && why.all != "":
		notes = append(notes, why.all)
	default:
		notes = append(notes, fmt.Sprintf("%d of %d replays %s", differ, f.Of, why.some))
	}
	return notes
}

const (
	keptState = "No replay in a new process showed it. The usual cause is a captured or package-level variable, " +
		"which keeps its value between the runs of a worker: declare it in the program, or use zootest.Shared. " +
		"docs/go-determinism.md lists the other causes."
	unseeded = "ran differently: the program depends on something that no seed decides; docs/go-determinism.md lists what that can be."
)

// whyReplaysDiffer explains, by tier, that all replays or some have not shown a finding.
var whyReplaysDiffer = map[string]struct{ all, some string }{
	"A":       {keptState, "did not show it: on the stock Go runtime, the order of goroutines and of maps varies."},
	"B":       {keptState, unseeded},
	"process": {"It is unconfirmed: no replay in a new process showed it, so it need not be a bug of the program.", unseeded},
	"exact":   {"", "of a deterministic scenario ran differently: that is a bug in zoobreak."},
}

// Render writes the reports of a finding into its directory. What Open returns is all they need. The page includes
// the plot of the timeline, if the directory has it.
func Render(dir string, f reports.Finding) error {
	f.Plot, _ = os.ReadFile(filepath.Join(dir, "timeline.svg"))
	for _, report := range []struct {
		name  string
		write func(io.Writer, reports.Finding) error
	}{{TextFile, reports.Text}, {MarkdownFile, reports.Markdown}, {PageFile, page.Write}} {
		var b bytes.Buffer
		if err := report.write(&b, f); err != nil {
			return err
		}
		if err := ownfiles.WriteFile(filepath.Join(dir, report.name), b.Bytes()); err != nil {
			return err
		}
	}
	return nil
}
