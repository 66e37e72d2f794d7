package hunt

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// overviewFormat is the version of reports.CampaignFile that this code writes and reads.
const overviewFormat = 1

// Overview returns what the page of a hunt says about a user's programs.
func (s *Summary) Overview(p Program, found []Told) *reports.Campaign {
	c := &reports.Campaign{
		Version: overviewFormat, Scenarios: p.Scenarios, Bugs: p.Bugs, Strategy: p.Strategy, Runs: s.Runs, Verdicts: s.Verdicts,
		Doubts: s.doubts(), Warnings: s.Warnings, Scope: s.Scope, Faults: s.Faults,
	}
	c.Coverage.Code = s.Code
	if p.Strategy != "" {
		c.Strategies = s.Survey.byStrategy()
	}
	for _, f := range found {
		c.Findings = append(c.Findings, f.Entry(reports.Share{Shown: s.Survey.failing[f.Finding.Signature], Of: s.Runs}))
	}
	return c
}

// WholeOverview is Overview for built-in scenarios. It adds the results matrix, and what the runs say about the servers.
func (s *Summary) WholeOverview(p Program, found []Told) *reports.Campaign {
	c := s.Overview(p, found)
	s.Survey.fill(c)
	c.Coverage.Marks, c.Coverage.Code, c.Patterns = s.Marks, s.Code, s.Patterns
	c.Card.Head, c.Card.Rows, c.Card.Notes = s.VerdictCard(found).Grid()
	accepted := s.VerdictCard(nil).Accepted
	for _, f := range found { // one signature of a rule may be accepted, and another not
		delete(accepted, f.Finding.Rule)
	}
	rows := s.Card.ByRule()
	for _, rule := range sorting.Keys(rows) {
		c.Properties = append(c.Properties, property(rule, rows[rule], accepted[rule] > 0))
	}
	for _, cause := range recovery.Causes() {
		if r := s.Recovery[cause]; r != nil {
			c.Recovery = append(c.Recovery, reports.Recovery{Cause: string(cause), Outages: r.Outages, Leader: r.Leader, Commit: r.Commit, Sessions: r.Sessions, Lost: r.Lost})
		}
	}
	return c
}

// Entry returns the finding as the report of a campaign lists it.
func (f Told) Entry(rate reports.Share) reports.Entry {
	return reports.Entry{
		ID: variantID(f.Finding.Signature, f.Variant), Scenario: f.Scenario, Seed: f.Seed.String(), Finding: f.Finding, Rate: rate,
		Replayed: reports.Share{Shown: f.Reproduced, Of: f.Of}, Size: reports.Size(f.Size), Shrinking: f.Shrinking, Needs: f.Needs, Dir: f.Dir,
	}
}

// doubts are the reasons for which a hunt that has found nothing does not pass.
func (s *Summary) doubts() []string {
	all := slices.Clone(s.Hollow)
	if s.Canary.Missed() {
		all = append(all, "the canary, "+s.Canary.String())
	}
	if s.Mismatches > 0 {
		all = append(all, fmt.Sprintf("replays of a deterministic scenario that differed: %d", s.Mismatches))
	}
	if verdict.TooMany(s.Unknown, s.Runs) {
		all = append(all, fmt.Sprintf("runs that are undecided: %d", s.Unknown))
		for _, u := range s.Undecided {
			all = append(all, fmt.Sprintf("a limit of the simulator, first with seed %v of %s: %v", u.Seed, u.Scenario, u.Limit))
		}
	}
	for _, t := range s.scenarios {
		for _, w := range s.blindSpots(t.name) {
			all = append(all, w.Message)
		}
	}
	if s.Missing > 0 {
		all = append(all, fmt.Sprintf("runs without a result: %d", s.Missing))
	}
	return all
}

func property(rule string, row *card.Row, accepted bool) reports.Property {
	p := reports.Property{Rule: rule, Checker: row.Checker, Threat: card.Threat(rule), Standing: reports.Passed}
	for _, c := range row.Classes {
		p.Runs, p.Threatened, p.Broken = p.Runs+c.Runs, p.Threatened+c.Threatened, p.Broken+c.Broken
	}
	switch {
	case accepted:
		p.Standing = reports.Accepted
	case p.Broken > 0:
		p.Standing = reports.Failed
	case p.Threatened == 0 && p.Threat != "":
		p.Standing = reports.NeverThreatened
	}
	return p
}

// SaveOverview writes the data of a campaign's report into the directory of its findings.
func SaveOverview(out string, c *reports.Campaign) error {
	if err := MakeOut(out); err != nil {
		return err
	}
	return ownfiles.Replace(filepath.Join(out, reports.CampaignFile), Encode(c))
}

// OpenOverview reads what SaveOverview has written.
func OpenOverview(out string) (*reports.Campaign, error) {
	c, file := &reports.Campaign{}, filepath.Join(out, reports.CampaignFile)
	if err := readJSON(file, c); err != nil {
		return nil, err
	}
	if c.Version != overviewFormat {
		return nil, fmt.Errorf("%s: version is %d; this zoobreak reads %d", file, c.Version, overviewFormat)
	}
	return c, nil
}
