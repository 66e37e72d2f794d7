package zootest

import (
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// howToGoOn offers a line to paste only for a limitation or a dependency. Accepting anything else should take a decision.
func howToGoOn(f outcome.Finding) string {
	if f.Class == outcome.Limitation {
		return printable.Sprintf("To look past this one, add the option zootest.Accept(%q, \"why\").", verdict.OfClass(f.Rule, f.Class))
	}
	if f.Dependency != nil {
		return printable.Sprintf("If %s is not your code, add the option zootest.Accept(%q, \"why\").", f.Dependency.Role, f.Signature)
	}
	return printable.Sprintf("This one is a %s. If you cannot fix it, zootest.Accept takes its signature, %q.", f.Class, f.Signature)
}

// rank puts last that somebody waits for ever: often it comes of something else.
func rank(f campaign.Found) int {
	if f.Finding.Rule == programs.Stuck {
		return 1
	}
	return 0
}

// repro returns the finding's plan, with what it takes to build this test again.
func repro(f campaign.Found) *campaign.Repro {
	f.Tags = buildTags()
	return f.Repro(thisPackage())
}

// tellFailure fails the test, and tells people and machines why. What is expected is only told.
func (h *hunt) tellFailure(f campaign.Found, plan string) {
	h.t.Helper()
	f.Command = h.replayCommand(plan).String()
	report := f.Report(f.Command)
	var b strings.Builder
	if err := reports.Text(&b, report); err != nil {
		b.WriteString(printable.Line(f.Finding.Message) + "\n")
	}
	if line, long := repro(f).Line(); !long {
		printable.Fprintf(&b, "  In one line:   %s\n", line)
		report.Command += "\n# or, without any file:\n" + h.replayCommand(line).String() // a build server does not keep what a test has saved
	} else {
		printable.Fprintf(&b, "  In one line:   too long (%d bytes); keep the file\n", len(line))
	}
	if err := h.writeReport(&b, f); err != nil {
		h.t.Errorf("zootest: the report could not be written: %v", err)
	}
	h.complain(f.Finding)("%s", b.String())
	h.attributes(map[string]string{"seed": f.Plan.Seed, "tier": h.scenario.Tier(), "digest": f.Outcome.Digest, "signature": f.Finding.Signature})
	if h.expects(f.Finding) {
		return
	}
	h.annotate("error", reports.Finding{Finding: f.Finding}.Label(), b.String())
	h.summarise(report)
}

// attributes are for who reads the output of go test -json.
func (h *hunt) attributes(all map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		h.t.Attr("zoobreak."+name, printable.Line(all[name]))
	}
}

// verdictCard is that of some runs, with links to the findings that have a report.
func verdictCard(s campaign.Summary, reported ...campaign.Found) string {
	var told []campaign.Told
	for _, f := range reported {
		told = append(told, f.Told())
	}
	var b strings.Builder
	b.WriteString("Results, as numbers of runs:\n")
	s.VerdictCard(told).Write(&b)
	return strings.TrimSuffix(b.String(), "\n")
}
