package hunt

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A user's program may rely on the test's duration, its other clients and its operations. Some such premises are known before shrinking.
// A control run finds the others: if the small plan fails without its faults, and stops doing so when it has those back,
// then shrinking has caused that failure, and no fix would end it.

// knownPremises looks at the original run. It also says whether the finding is one of liveness.
func (s *shrinking) knownPremises() (keep shrink.Premises, liveness bool) {
	scenario := s.found.Scenario
	if s.Runs == 0 {
		return keep, false
	}
	out := s.originalRun()
	finding, _ := out.Find(s.signature)
	keep.Conditions = declared.HasProperty(out.Recipes, recorded.Eventually) || scenario.HasConditions()
	keep.Clients = recorded.IsPropertyRule(finding.Rule) && finding.Rule != string(recorded.Always) // an idle one voids these
	// A wrong barrier may not wait for a missing or late party, so no control run shows this.
	if out.Recipes != nil && out.Recipes.Arrivals > 0 {
		keep.Clients, keep.Duration = true, true
	}
	keep.Invariant = finding.Property != nil
	return keep, scenarios.OfLiveness(scenario, s.found.Original, finding.Checker)
}

// keepPremises returns a plan that passes the control. Search shrinks the original anew, under the premises that are then known.
func (s *shrinking) keepPremises(p *scenarios.Plan, fails func(*scenarios.Plan) bool, search func() *scenarios.Plan) *scenarios.Plan {
	for s.err == nil && s.found.of.Guests && s.best != nil {
		keep := s.neededPremises(p)
		if keep == s.keep {
			break
		}
		s.keep, s.leastRuns = keep, s.found.Runs+1+retries
		s.Runs = max(s.Runs, s.found.Runs+1)
		if p = s.restored(p, keep); fails(p) {
			continue
		}
		s.returnTo(failing{plan: s.found.Original})
		s.Runs = max(s.Runs, s.leastRuns)
		p = search()
	}
	return p
}

// retries is how many candidates a second search gets, whatever is left of the budget.
const retries = 30

func (s *shrinking) restored(p *scenarios.Plan, keep shrink.Premises) *scenarios.Plan {
	return shrink.LimitsOf(s.found.Scenario, s.found.Original, keep).Restored(p)
}

// neededPremises makes the control runs of the best plan.
func (s *shrinking) neededPremises(p *scenarios.Plan) shrink.Premises {
	longer, whole := s.keep, s.keep
	longer.Duration, whole.Duration, whole.Clients = true, true, true
	withOps := whole
	withOps.Ops = true
	if bytes.Equal(s.restored(p, withOps).JSON(), p.JSON()) {
		return s.keep
	}
	out := s.best
	if hasFaults(p) {
		out = s.withoutFaults(p)
	}
	doubted := s.mayNeedPremises(out)
	showsThem := func(keep shrink.Premises) bool {
		q := s.restored(p, keep)
		return bytes.Equal(q.JSON(), p.JSON()) || showsAll(s.withoutFaults(q), doubted)
	}
	withClients := s.keep
	withClients.Clients = true
	switch own, _ := out.Find(s.signature); {
	case len(doubted) == 0:
		return s.keep
	case s.isInvariant(out):
		return withOps
	case isUsersCheck(own) && s.keep != whole: // it may fail for one reason with them, and for another without
		return whole
	case !showsThem(longer):
		return longer
	case len(p.Idle) > len(s.found.Original.Idle) && !showsThem(whole):
		return withClients
	case len(p.Ops) < len(s.found.Original.Ops) && !showsThem(withOps):
		return withOps
	}
	return s.keep
}

// isInvariant reports whether a run without faults shows the finding, and that is about a user's function of the tree. No control
// can then tell a wrong program from a missing one, such as the consumer of a queue whose length is bounded.
func (s *shrinking) isInvariant(faultFree *outcome.Outcome) bool {
	finding, shown := faultFree.Find(s.signature)
	return shown && finding.Property != nil
}

// withoutFaults keeps the history of real processes, so that compareOutput needs no run.
func (s *shrinking) withoutFaults(p *scenarios.Plan) *outcome.Outcome {
	control := s.found.of.Trial(trial.Premise, trial.WithoutFaults(p), 0)
	if out := s.runner.Recall(control).Outcome; out != nil {
		return out
	}
	control.Keep = trial.History.If(s.found.of.Processes)
	out, err := s.runner.Outcome(control)
	if err != nil {
		s.err = cmp.Or(s.err, err)
		return &outcome.Outcome{}
	}
	return out
}

// mayNeedPremises returns the signatures of a run, except that of the finding if it is wrong in any world, as two holders are.
func (s *shrinking) mayNeedPremises(out *outcome.Outcome) (signatures []string) {
	own, _ := out.Find(s.signature)
	for _, f := range out.Findings() {
		if f.Signature != own.Signature || isUsersCheck(own) || s.liveness {
			signatures = append(signatures, f.Signature)
		}
	}
	return signatures
}

// isUsersCheck reports whether the user's code has decided that something is wrong, for a reason that we do not know.
func isUsersCheck(f outcome.Finding) bool {
	return slices.Contains([]string{"test", "processes", "final-check", string(recorded.Always), string(recorded.Attempt)}, f.Checker) ||
		f.Rule == string(history.GuestPanicked)
}

// movesAssertion reports whether a candidate fails another of the test's assertions than the original. They share a signature.
func (s *shrinking) movesAssertion(finding outcome.Finding) bool {
	if finding.Assertion == nil {
		return false
	}
	first, _ := s.originalRun().Find(s.signature)
	return first.Assertion != nil && *first.Assertion != *finding.Assertion
}
