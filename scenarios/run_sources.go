package scenarios

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// externalProperties returns the properties that are written in other languages.
func (s *Scenario) externalProperties() (all []properties.Property) {
	for _, source := range s.Sources {
		all = append(all, source.Properties()...)
	}
	return all
}

// withoutSources is for the run that trains a class archive, which must be the same with any checker.
func (s *Scenario) withoutSources() *Scenario {
	plain := *s
	plain.Sources = nil
	return &plain
}

func namesOf(all []properties.Property) (names []string) {
	for _, p := range all {
		names = append(names, p.Name)
	}
	return names
}

// brokenSource returns nil as long as all checkers in other languages have answered, and no property has contradicted itself.
func (s *Scenario) brokenSource() *history.SetupError {
	for _, source := range s.Sources {
		if err := source.Broken(); err != nil {
			return err
		}
	}
	set := s.properties()
	names := namesOf(set.OfTree)
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			return &history.SetupError{Kind: history.CannotStart, Process: "two checkers", Cause: fmt.Sprintf("have a property with the name %q", name)}
		}
	}
	return set.Stateful()
}

// noteCheckersFiles makes the files of the checkers count among the inputs of a run.
func (s *Scenario) noteCheckersFiles(log *history.Log) {
	for _, source := range s.Sources {
		log.LookedAt = slices.Concat(log.LookedAt, source.Files())
	}
}

// StartSources starts the checkers in other languages, and says why one cannot be used.
func StartSources(s *Scenario) error {
	s.externalProperties()
	if err := s.brokenSource(); err != nil {
		return err
	}
	return nil
}

// MissingProperties says which properties of a plan the scenario lacks. It is empty if it has all.
func MissingProperties(s *Scenario, p *Plan) string {
	var missing []string
	for _, name := range p.Properties {
		if !slices.Contains(namesOf(s.properties().OfTree), name) {
			missing = append(missing, strconv.Quote(name))
		}
	}
	if len(missing) == 0 {
		return ""
	}
	return "the plan was saved with properties that no checker has now: " + strings.Join(missing, ", ") +
		`; give their checker, or correct the plan's "properties" if they were renamed or removed`
}

// requireProperties takes the verdict from a run whose properties were not all checked.
func (b *binding) requireProperties(out *outcome.Outcome) {
	if err := b.scenario.brokenSource(); err != nil {
		for i := range out.Checks {
			if c := &out.Checks[i]; recorded.IsPropertyRule(c.Name) {
				c.Verdict, c.Reason, c.Examined = outcome.Unknown, err.What(), 0
			}
		}
		out.Setup = err
		judge.Withhold(out, err.What())
		return
	}
	missing := MissingProperties(b.scenario, b.plan)
	if missing == "" {
		return
	}
	out.Checks = append(out.Checks, outcome.Check{Name: "properties", Verdict: outcome.Unknown, Reason: missing, Findings: []outcome.Finding{}})
	if out.Verdict != outcome.Fail {
		judge.Withhold(out, missing)
	}
}
