package hunt

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// A saved plan passes once its bug is fixed. It also passes once a change of the program, such as a longer timeout, has
// made its faults harmless: it has drifted, and tests nothing.

// lost says what the plan did when it was saved, and did not do in a replay.
func (g *regression) lost(replay *outcome.Outcome) (lost []string) {
	var saved Repro
	if g.record != nil {
		saved.Signature, saved.Fired = g.record.Finding.Signature, g.record.Fired
	}
	for _, clause := range saved.Missing(replay) {
		lost = append(lost, fmt.Sprintf("the fault %q no longer fires", clause))
	}
	if g.missesPrecondition(replay) {
		rule := g.record.Finding.Rule
		lost = append(lost, fmt.Sprintf("it no longer reaches the precondition of %s (%s)", rule, correct.Precondition(card.Threat(rule))))
	}
	return lost
}

// hasDrifted reports whether real processes no longer do what they are known to have done under this very plan.
func (g *regression) hasDrifted(replay *outcome.Outcome, lost []string) bool {
	return len(lost) > 0 && replay.Calls > 0 && g.record != nil && !g.edited
}

// precondition returns the one that this very plan is known to have reached, or "".
func (g *regression) precondition() string {
	if g.record == nil || g.edited || !g.record.Reached {
		return ""
	}
	return card.Threat(g.record.Finding.Rule)
}

// missesPrecondition is false if the program has avoided it, which is a fix.
func (g *regression) missesPrecondition(o *outcome.Outcome) bool {
	p := g.precondition()
	return p != "" && !reached(o, p) && !avoids(o.History, p)
}

// evidenceOfDrift is what a run must keep for missesPrecondition, even if it passes.
func (g *regression) evidenceOfDrift() trial.Evidence {
	return trial.History.If(avoidances[g.precondition()] != nil)
}

func unfiredIn(o *outcome.Outcome) (clauses []string) {
	for _, f := range o.Faults {
		if f.Fired == 0 {
			clauses = append(clauses, f.Clause)
		}
	}
	return clauses
}

func reached(o *outcome.Outcome, precondition string) bool {
	return slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Threats[precondition] > 0 })
}

// scaledSessions is the most session timeouts that a hunt draws for a fault which follows them without a limit.
const scaledSessions = 3

// rescaled returns the plan with faults that follow the programs' session timeouts, or nil if they do already. Earlier
// releases took that away when they shrank a plan. No fault grows beyond what a hunt may draw: one that was not drawn around the
// session keeps its length, and none exceeds the longest outage, unless that is 0.
func rescaled(p *scenarios.Plan, longestOutage clock.Span) *scenarios.Plan {
	q := *p
	q.Faults = slices.Clone(p.Faults)
	for i, c := range q.Faults {
		hasRoom := longestOutage == 0 || c.For < longestOutage
		if !c.Scaled && hasRoom && 0 < c.For && c.For <= scaledSessions*p.Session && !patterns.OutlastsRetries(c) {
			q.Faults[i].Scaled, q.Faults[i].AtMost = true, longestOutage
		}
	}
	if !p.FollowSessions || slices.Equal(p.Faults, q.Faults) || q.Validate() != nil {
		return nil
	}
	return &q
}

// tryRescaled takes a replay of real processes. If that has found nothing, and the rescaled plan fails, it returns this one.
func (g *regression) tryRescaled(x Replayed) (Replayed, error) {
	longestOutage, _ := time.ParseDuration(x.Outcome.Settings["longest-outage"]) // 0 if the test has none
	p := rescaled(g.plan, clock.Span(longestOutage))
	passes := x.Outcome.Verdict == outcome.Pass || x.Outcome.Verdict == outcome.Vacuous
	// Half of a cluster's plans are drawn without scaled faults, so one of unknown origin may be meant as it is.
	if p == nil || !passes || g.record == nil && p.GuestServers {
		return x, nil
	}
	out, err := g.show(p, false)
	if err != nil || !g.showsFailure(out) {
		return x, err
	}
	const note = "the plan has drifted: its faults do not follow the program's session timeout; a plan near it fails, and is shown instead"
	return Replayed{Plan: p, Outcome: out, Note: note}, nil
}
