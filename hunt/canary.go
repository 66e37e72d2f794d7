package hunt

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Canary is what became of a bug that was planted to see whether anybody notices.
type Canary struct {
	Bug      string `json:"bug,omitempty"`
	Scenario string `json:"scenario,omitempty"`
	Runs     int    `json:"runs"`              // that had it
	Rule     string `json:"rule,omitempty"`    // that it broke
	Skipped  string `json:"skipped,omitempty"` // why none was planted
}

// Missed reports whether nobody noticed it: then the campaign is invalid.
func (c *Canary) Missed() bool { return c != nil && c.Rule == "" && c.Skipped == "" }

func (c *Canary) String() string {
	switch {
	case c.Skipped != "":
		return "none: " + c.Skipped
	case c.Missed() && c.Runs == 1:
		return fmt.Sprintf("%s, planted in %s, was not detected in 1 run: the hunt is invalid", c.Bug, c.Scenario)
	case c.Missed():
		return fmt.Sprintf("%s, planted in %s, was detected in none of %d runs: the hunt is invalid", c.Bug, c.Scenario, c.Runs)
	}
	return fmt.Sprintf("%s, planted in %s, violated %s", c.Bug, c.Scenario, c.Rule)
}

// plantsLast is false in a hunt for a time, which leaves no time.
func (h *hunt) plantsLast() bool { return h.Config.CanaryForPass && h.For == 0 }

func (h *hunt) plantLast() (err error) {
	if h.plantsLast() && !h.stuck() && !slices.ContainsFunc(h.seen, h.unexpected) {
		h.summary.Canary, err = h.plant()
	}
	return err
}

// whySkipped words the halts for a canary.
var whySkipped = map[trial.Halt]string{
	trial.Interrupted: "the hunt was interrupted first", trial.Overtime: "the time was over first", trial.Overdue: "the time was over first",
}

// plant hunts the canary of the first scenario whose service has one, in runs of its own, with the first seeds.
func (h *hunt) plant() (*Canary, error) {
	i := slices.IndexFunc(h.Scenarios, func(s *scenarios.Scenario) bool { return s.Canary() != "" })
	switch {
	case h.Canary == 0 || h.Wanted != "":
		return nil, nil
	case h.Only != nil || h.For == 0 && h.From == h.To:
		return &Canary{Skipped: "the hunt has only one seed"}, nil
	case i < 0:
		return &Canary{Skipped: "no service of these scenarios names a bug that shows in every run"}, nil
	}
	of := h.profiles[i]
	c := &Canary{Bug: of.Scenario.Canary(), Scenario: of.Name}
	for c.Runs < h.Canary && c.Rule == "" {
		with, without, err := h.pair(of, c.Bug, h.From+uint64(c.Runs))
		switch why, halted := whySkipped[trial.HaltOf(err)]; {
		case halted:
			return &Canary{Skipped: why}, nil
		case errors.As(err, new(*trial.RefusedError)) && of.OfTest && without != nil:
			return &Canary{Skipped: "only the test knows which bugs its service has"}, nil
		case err != nil:
			return nil, err
		case with == nil:
			return &Canary{Skipped: "virtual time does not advance without it"}, nil
		}
		c.Runs, c.Rule = c.Runs+1, brokenOnlyIn(with, without)
	}
	return c, nil
}

// pair runs the plan of a seed without any bug, and with this one, unless time stands still already: each run would cost
// seconds, and the hunt itself ends at the first.
func (h *hunt) pair(of trial.Profile, bug string, seed uint64) (with, without *outcome.Outcome, err error) {
	p, err := h.draw(of, scenarios.Seed{Root: seed})
	if err != nil {
		return nil, nil, err
	}
	p.Bugs = nil // a scenario may be about one
	without, err = h.runner.Outcome(of.Trial(trial.Canary, p, 0))
	if err != nil || slices.ContainsFunc(without.Findings(), costly) {
		return nil, without, err
	}
	p.Bugs = []string{bug}
	// An undecided run may be its snapshot's fault, which no audit has looked for yet. It must not hide the canary.
	t := of.Trial(trial.Canary, p, 0)
	t.Fresh = without.Verdict == outcome.Unknown
	with, err = h.runner.Outcome(t)
	return with, without, err
}

// brokenOnlyIn names a rule that one run breaks and the other keeps, if there is any: a lock may break some in any
// case.
func brokenOnlyIn(with, without *outcome.Outcome) string {
	kept := without.Findings()
	for _, f := range with.Findings() {
		if !slices.ContainsFunc(kept, func(k outcome.Finding) bool { return k.Rule == f.Rule }) {
			return f.Rule
		}
	}
	return ""
}

// worse returns the canary of a merged campaign: one that nobody noticed counts, and one that was skipped does not
// if there is another.
func worse(a, b *Canary) *Canary {
	if a == nil || b != nil && cmp.Or(b.rank()-a.rank(), b.Runs-a.Runs, cmp.Compare(b.String(), a.String())) > 0 {
		return b
	}
	return a
}

func (c *Canary) rank() int {
	switch {
	case c.Missed():
		return 2
	case c.Rule != "":
		return 1
	}
	return 0
}
