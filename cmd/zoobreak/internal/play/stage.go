package play

import (
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Program is what a game needs of the program that it is part of.
type Program struct {
	// Run runs a plan to its end, and keeps the history.
	Run func(*scenarios.Plan) (*outcome.Outcome, error)
	// Telling returns the finding that says most about a run that has several.
	Telling func([]outcome.Finding) outcome.Finding
	// Save keeps a plan with what came of it, and returns the command that runs it again. The finding is nil
	// if nothing broke.
	Save func(*scenarios.Plan, *outcome.Outcome, *outcome.Finding) (again string, err error)
}

// Stage is a world in which nothing goes wrong, until somebody sees to it.
type Stage struct {
	Scenario *scenarios.Scenario
	Plan     *scenarios.Plan // without faults
	Idea     string          // of who wrote the program; empty if nobody has said it
	Hint     string          // what breaks it, in words; likewise
	Known    *scenarios.Plan // the smallest that is known to break it; nil if none is
	Goal     string          // the promise that it breaks
	// ByItself are the signatures of what else breaks, without a fault. It does not count.
	ByItself []string
}

// roomy is for how long at least faults can be given: long enough for a session to end, and for what comes
// of it.
const roomy = clock.Span(12 * time.Second)

// Set sets the stage for a scenario: the world of the smallest plan that is known to break it, or else, and
// if a seed is given, the one that the seed draws.
func Set(s *scenarios.Scenario, seed uint64, with Program) (Stage, error) {
	stage, rule := ofCatalogue(s)
	plan := stage.Known
	if plan == nil || seed != 0 {
		plan = s.Draw(max(seed, 1))
	}
	if stage.Known == nil {
		stage.Known = plan // if it breaks
	}
	out, err := with.Run(stage.Known)
	if err != nil {
		return stage, err
	}
	goal, broken := about(out.Findings(), rule, with)
	if stage.Goal = goal.Quote; !broken {
		stage.Known = nil
	}
	return stage, stage.calm(plan, goal.Rule, with)
}

// ofCatalogue is what the catalogue of mistakes says of a scenario, and the rule that it breaks. The way around a
// mistake has to do with the plan that breaks the mistake.
func ofCatalogue(s *scenarios.Scenario) (stage Stage, rule string) {
	stage.Scenario = s
	all := catalogue.Pairs()
	i := slices.IndexFunc(all, func(p catalogue.Pair) bool { return p.Naive.Name == s.Name || p.Fixed.Name == s.Name })
	if i < 0 {
		return stage, ""
	}
	p := all[i]
	stage.Known, _ = catalogue.Smallest(p.Naive.Name)
	if p.Fixed.Name == s.Name {
		stage.Known = p.On(stage.Known, s)
		return stage, ""
	}
	stage.Idea, stage.Hint = p.Idea, p.Trigger
	return stage, p.Rule
}

// about returns the finding that is about a rule, or else the one that says most.
func about(all []outcome.Finding, rule string, with Program) (f outcome.Finding, ok bool) {
	if i := slices.IndexFunc(all, func(f outcome.Finding) bool { return f.Rule == rule }); i >= 0 {
		return all[i], true
	}
	if len(all) == 0 {
		return f, false
	}
	return with.Telling(all), true
}

// calm takes the faults from a plan, and makes room for others. Some programs then break the rule by
// themselves, because they have more time: they do not get it. Others do so in any case, and that is then the
// smallest plan.
func (s *Stage) calm(p *scenarios.Plan, rule string, with Program) error {
	short := *p
	short.Faults, short.Lasting = []fault.Clause{}, nil
	long := short
	long.Duration = max(long.Duration, roomy)
	if s.Known == p && len(faultsOf(p)) == 0 {
		s.Plan = p
		return nil
	}
	for _, plan := range []*scenarios.Plan{&long, &short} {
		out, err := with.Run(plan)
		if err != nil {
			return err
		}
		all := out.Findings()
		if slices.ContainsFunc(all, func(f outcome.Finding) bool { return f.Rule == rule }) {
			continue
		}
		s.Plan = plan
		for _, f := range all {
			s.ByItself = append(s.ByItself, f.Signature)
		}
		sorting.Values(s.ByItself)
		s.ByItself = slices.Compact(s.ByItself)
		return nil
	}
	s.Plan, s.Known = &short, &short
	return nil
}

// faultsOf are all that a plan has, also those that stay to the end.
func faultsOf(p *scenarios.Plan) []fault.Clause { return slices.Concat(p.Faults, p.Lasting) }

// strikes counts them.
func strikes(p *scenarios.Plan) string {
	if n := len(faultsOf(p)); n != 1 {
		return strconv.Itoa(n) + " faults"
	}
	return "1 fault"
}
