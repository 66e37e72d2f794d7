package reports

import (
	"cmp"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Table is text in rows and columns.
type Table struct {
	Head  []string   `json:"head,omitempty"`
	Rows  [][]string `json:"rows,omitempty"`
	Notes []string   `json:"notes,omitempty"` // how to read it
}

func (t *Table) add(cells ...any) {
	var row []string
	for _, c := range cells {
		row = append(row, fmt.Sprint(c))
	}
	t.Rows = append(t.Rows, row)
}

// Headline says what was hunted, and what came of it.
func (c *Campaign) Headline() string {
	hunted, came := strings.Join(c.Scenarios, ", "), "nothing found"
	if len(c.Scenarios) > 4 {
		hunted = printable.Count(len(c.Scenarios), "scenario")
	}
	switch {
	case len(c.Findings) > 0:
		came = printable.Count(len(c.Findings), "finding")
	case len(c.Doubts) > 0:
		came = "no verdict"
	}
	return fmt.Sprintf("%s: %s in %s", hunted, came, printable.Count(c.Runs, "seed"))
}

// PropertyTable lists the properties of one standing.
func (c *Campaign) PropertyTable(s Standing) Table {
	t := Table{Head: []string{"rule", "seeds", "precondition reached in", "violated in", "precondition"}}
	for _, p := range c.Properties {
		if p.Standing == s {
			t.add(correct.Name(p.Rule), p.Runs, p.Threatened, p.Broken, cmp.Or(correct.Precondition(p.Threat), "none"))
		}
	}
	return t
}

// FaultTable says what the faults did.
func (c *Campaign) FaultTable() Table {
	t := Table{Head: []string{"fault", "planned", "fired", "had an effect", "refused"}, Notes: []string{
		"zoobreak explain describes each kind.",
		"A fault is refused if it is outside the fault model: it would do more damage than the service promises to survive.",
	}}
	for _, kind := range sorting.Keys(c.Faults) {
		f := c.Faults[kind]
		t.add(kind, f.Armed, f.Fired, f.Mattered, f.Refused)
	}
	return t
}

// MarkTable lists the rare branches that runs reached, or those that none did.
func (c *Campaign) MarkTable(reached bool) Table {
	t := Table{Head: []string{"branch", "seeds"}}
	for _, name := range sorting.Keys(c.Coverage.Marks) {
		if n := c.Coverage.Marks[name]; n > 0 == reached {
			t.add(name, n)
		}
	}
	return t
}

// Sample says in how many states the runs were, and whether more runs would find more.
func (c Coverage) Sample() string {
	if c.States == 0 {
		return "No states of the ensemble were sampled."
	}
	return fmt.Sprintf("A sample of %s reached %s of the ensemble; the last new one was in seed %d of the sample.",
		printable.Count(c.Sampled, "seed"), printable.Count(c.States, "distinct state"), c.LastNew)
}

// StrategyTable compares the strategies.
func (c *Campaign) StrategyTable() Table {
	t := Table{Head: []string{"strategy", "failing", "time", "findings", "found first", "rare branches reached"}}
	for _, s := range c.Strategies {
		t.add(s.Name, s.Failing.of("seeds"), took(s.WallNS), len(s.Waits), s.First, s.Marks)
	}
	if len(c.Strategies) == 1 {
		t.Notes = []string{"One strategy chose all seeds. To compare several, hunt with --strategy portfolio."}
	}
	return t
}

// FindabilityTable says how long to hunt after a fix before believing in it.
func (c *Campaign) FindabilityTable() Table {
	t := Table{Head: []string{"id", "rule", "failure rate", "clean seeds needed", "conservatively"}, Notes: []string{
		"After a fix, this many clean seeds of the same hunt give 99 % confidence that the finding is gone: at the rate that was seen, " +
			"and, conservatively, at the low end of its 95 % Wilson interval. A hunt that stops at its first failure overestimates the rate: use --keep-going.",
	}}
	for _, f := range c.Findings {
		if f.Rate.Shown > 0 {
			low, _ := f.Rate.Interval()
			t.add(f.ID, correct.Name(f.Finding.Rule), f.Rate.of("seeds"), cleanRuns(f.Rate.Fraction()), cleanRuns(low))
		}
	}
	if c.Strategy != "" {
		t.Notes = append(t.Notes, "These figures assume independent runs. A strategy that learns repeats what has failed, so take them as a lower bound.")
	}
	return t
}

// cleanRuns is the smallest n with (1-rate)^n <= 0.01.
func cleanRuns(rate float64) int { return max(1, int(math.Ceil(math.Log(0.01)/math.Log1p(-rate)))) }

func took(ns int64) time.Duration {
	if d := time.Duration(ns); d >= time.Second {
		return d.Round(100 * time.Millisecond)
	}
	return time.Duration(ns).Round(100 * time.Microsecond)
}
