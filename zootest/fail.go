package zootest

import (
	"context"
	"slices"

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
		line, _ := repro(f).Line()
		h.complain(f.Finding)("%s", printable.Sprintf("Also found: %s: %s\n  To reproduce:  %s",
			reports.Finding{Finding: f.Finding}.Label(), f.Finding.Message, h.replayCommand(line)))
	}
	if first := found[0].Finding; !h.keepGoing && !h.expects(first) {
		h.t.Log("A hunt stops at its first finding, which can hide others. " + howToGoOn(first) + " -zoobreak.keep-going reports them all.")
	}
	h.t.Log(verdictCard(s, reported...))
}

func (h *hunt) saveAndReport(ctx context.Context, f campaign.Found) {
	h.t.Helper()
	var plan string
	var err error
	if f.Unconfirmed() { // as a regression test it would pass, and so claim that the bug is fixed
		f.Notes = append(f.Notes, "The plan was not saved in "+kept+": no new process showed the failure again.")
		plan, _ = repro(f).Line()
	} else {
		plan, err = h.keep(ctx, f)
	}
	h.tellFailure(f, plan)
	if err != nil {
		h.t.Errorf("zootest: the finding could not be saved: %v", err)
	}
}
