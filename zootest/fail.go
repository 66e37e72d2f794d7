package zootest

import (
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// fail saves and reports the most informative finding, and names the others. A hunt that keeps going reports them all.
func (h *hunt) fail(ctx context.Context, s campaign.Summary, found []campaign.Found) {
	h.t.Helper()
	slices.SortStableFunc(found, func(a, b campaign.Found) int { return rank(a) - rank(b) })
	var reported []campaign.Found
	for i, f := range found {
		if (i == 0 || h.keepGoing) && !slices.Contains(h.failing, f.Finding.Signature) {
			h.saveAndReport(ctx, f)
			reported = append(reported, f)
			continue
		}
		h.tellBeside(f)
	}
	switch first := found[0].Finding; {
	case h.keepGoing || h.expects(first):
	case h.inFull():
		h.t.Log("A hunt stops at its first finding, which can hide others. " + howToGoOn(first) + " -zoobreak.keep-going reports them all.")
	case first.Class == outcome.Limitation || first.Dependency != nil:
		h.t.Log(howToGoOn(first))
	}
	h.logMatrix(s, reported...)
}

// tellBeside names a finding that gets no report.
func (h *hunt) tellBeside(f campaign.Found) {
	h.t.Helper()
	label := reports.Finding{Finding: f.Finding}.Label()
	text := printable.Sprintf("Also found: %s, in seed %v", label, f.Seed)
	if recorded.IsPropertyRule(f.Finding.Rule) { // all properties of a kind have one label
		text += printable.Sprintf(" (%s)", f.Finding.Signature)
	}
	if h.printsPlans() {
		line, _ := repro(f).Line()
		text = printable.Sprintf("Also found: %s: %s\n  To reproduce:  %s", label, f.Finding.Message, h.replayCommand(line))
	}
	h.complain(f.Finding)("%s", text)
}

func (h *hunt) saveAndReport(ctx context.Context, f campaign.Found) {
	h.t.Helper()
	var plan string
	var err error
	if f.Unconfirmed() { // as a regression test it would pass, and so claim that the bug is fixed
		f.Notes = append(f.Notes, "The plan was not saved in "+kept+": no new process showed the failure again.")
	} else {
		plan, err = h.keep(ctx, f)
	}
	if plan == "" || err != nil {
		plan, _ = repro(f).Line()
	}
	h.tellFailure(f, plan)
	if err != nil {
		h.t.Errorf("zootest: the finding could not be saved: %v", err)
	}
}
