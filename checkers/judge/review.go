package judge

import (
	"reflect"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/habits"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Controls is what other runs have shown about one that is judged already. Each part may be missing.
type Controls struct {
	// WithoutFaults is a run of the same plan without its faults, and with other timing.
	WithoutFaults *outcome.Outcome
	// Revived is one of the same plan in which the killed incarnations may finish what they were doing.
	Revived *outcome.Outcome
	// AllRunning is one of the same plan in which no client is stopped before the others.
	AllRunning *outcome.Outcome
	// SecondStart are the panics that the program has whenever it starts again in one process.
	SecondStart []outcome.Finding
	// AlwaysReset and ResetAtKills are runs of the same plan in which the user's package variables get their first values again.
	AlwaysReset, ResetAtKills *outcome.Outcome
	// Original is the saved run of which this is a new judgment. Its history does not show its control runs.
	Original *outcome.Outcome
}

// review is a row that needs control runs. It either finds the limit that explains a finding, or clears a doubt.
type review struct {
	explains func(Controls, outcome.Finding) *history.Limit
	clears   func(Controls, outcome.Doubt) bool
}

// reviews has those rows. docs/reference/verdicts.md describes them too.
var reviews = []review{
	{explains: Controls.heldByKilled},
	{explains: Controls.secondStart},
	{clears: Controls.harmlessLimit},
	{clears: Controls.clearedBefore},
}

// Review rules again on the findings and the doubts of a run, with the evidence of its control runs.
func Review(out *outcome.Outcome, c Controls) {
	stoppedEarly.takeBack(out, c.lacksStopped)
	for _, row := range reviews {
		if row.clears != nil {
			reinstate(out, func(d outcome.Doubt) bool { return row.clears(c, d) })
			continue
		}
		known := len(out.Doubts)
		setAside(out, func(f outcome.Finding) []history.Limit {
			l := row.explains(c, f)
			if l == nil {
				return nil
			}
			if !slices.ContainsFunc(out.Limits, func(old history.Limit) bool { return reflect.DeepEqual(old, *l) }) {
				out.Limits = append(out.Limits, *l)
			}
			return []history.Limit{*l}
		})
		if len(out.Doubts) > known {
			out.Settle(0)
		}
	}
}

// heldByKilled covers a lack of progress that ends when the killed incarnations go on.
func (c Controls) heldByKilled(f outcome.Finding) *history.Limit {
	if c.Revived == nil || !IsAboutProgress(f) || !endsWithout(c.Revived, f) {
		return nil
	}
	i := slices.IndexFunc(c.Revived.Limits, func(l history.Limit) bool { return l.Kind == history.HeldByKilled })
	if i < 0 {
		return nil
	}
	return &c.Revived.Limits[i]
}

// IsAboutProgress reports whether a finding is a stall of a user's programs.
func IsAboutProgress(f outcome.Finding) bool {
	return f.Rule == "service-recovers" || f.Rule == habits.Rule || slices.ContainsFunc(guestchecks.Rules(), func(r checkers.Rule) bool {
		return r.ID == f.Rule && r.Severity == checkers.Progress
	})
}

// secondStart covers a panic that needs no fault, but only a second start in one process.
func (c Controls) secondStart(f outcome.Finding) *history.Limit {
	i := slices.IndexFunc(c.SecondStart, func(known outcome.Finding) bool { return known.Signature == f.Signature })
	if i < 0 {
		return nil
	}
	return &history.Limit{
		Kind: history.SharedState, Stack: c.SecondStart[i].Stack,
		Cause:  "the program panics whenever it starts a second time in one process, also without faults and with an empty disk",
		Remedy: "guests share package-level variables, which a real restart would reset: register or close it only once, or run the program as a real process",
	}
}

// harmlessLimit clears a doubt if a run without faults reached all its limits, and got to its end without such a failure.
func (c Controls) harmlessLimit(d outcome.Doubt) bool {
	if c.WithoutFaults == nil || !canClear(d) {
		return false
	}
	missing := func(l history.Limit) bool { return !slices.ContainsFunc(c.WithoutFaults.Limits, l.Same) }
	return endsWithout(c.WithoutFaults, d.Finding) && !slices.ContainsFunc(d.Limits, missing)
}

// clearedBefore clears a doubt that was a finding when the run was saved.
func (c Controls) clearedBefore(d outcome.Doubt) bool {
	if c.Original == nil {
		return false
	}
	_, found := c.Original.Find(d.Finding.Signature)
	return found && len(c.Original.Limits) > 0
}

// MayClear reports whether a run without faults could clear a doubt of this one.
func MayClear(out *outcome.Outcome) bool { return slices.ContainsFunc(out.Doubts, canClear) }

// canClear is false for memory that guests share, because that is how a fault of one guest reaches another.
func canClear(d outcome.Doubt) bool {
	return !slices.ContainsFunc(d.Limits, func(l history.Limit) bool {
		return l.Kind != history.RefusedCall && l.Kind != history.OutsideSimulation
	})
}

// endsWithout reports whether a control run got to its end without breaking the rule of a finding.
func endsWithout(control *outcome.Outcome, f outcome.Finding) bool {
	fails := control.Findings()
	for _, x := range control.Doubts {
		fails = append(fails, x.Finding)
	}
	similar := func(g outcome.Finding) bool { return g.Rule == f.Rule || g.Checker == runchecks.RunChecker }
	return control.EndedBy == nil && !slices.ContainsFunc(fails, similar)
}

// WithoutDefect returns a copy of an outcome in which a finding no longer has the name of a library's defect.
func WithoutDefect(out *outcome.Outcome, f outcome.Finding) *outcome.Outcome {
	changed := *out
	changed.Checks = slices.Clone(changed.Checks)
	for i, c := range changed.Checks {
		same := func(g outcome.Finding) bool { return g.Signature == f.Signature && g.Defect == f.Defect }
		if k := slices.IndexFunc(c.Findings, same); k >= 0 {
			changed.Checks[i].Findings = slices.Clone(c.Findings)
			changed.Checks[i].Findings[k].Defect = ""
		}
	}
	return &changed
}
