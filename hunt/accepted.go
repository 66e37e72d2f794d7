package hunt

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Acceptance says that findings of a rule are no failure, and why: hunts go on behind a known limitation.
type Acceptance struct {
	Rule   string `json:"rule"` // or a narrower pattern, such as a signature or "ME-belief [limitation]"
	Reason string `json:"reason"`
	Until  string `json:"until,omitempty"` // the last day on which it counts, 2027-01-31; empty is for good
}

// Scopes has the scenarios to which an accepted pattern is limited, by pattern. A pattern that it lacks applies to all.
type Scopes map[string][]string

// Filter returns the patterns that apply to a scenario.
func (s Scopes) Filter(patterns []string, scenario string) []string {
	if len(s) == 0 {
		return patterns
	}
	return slices.DeleteFunc(slices.Clone(patterns), func(p string) bool { return s[p] != nil && !slices.Contains(s[p], scenario) })
}

func (c *Config) acceptedIn(scenario string) []string { return c.Scopes.Filter(c.Accept, scenario) }

// acceptedIn returns the patterns in order. For "" they are those that apply to all scenarios.
func (s *Summary) acceptedIn(scenario string) []string {
	return s.scopes.Filter(sorting.Keys(s.Accepted), scenario)
}

// Acceptances is the file that has them for everything that is hunted in a directory.
var Acceptances = filepath.Join(KeptDir, AcceptedFile)

func (f Sight) finding() outcome.Finding {
	return outcome.Finding{Checker: f.Checker, Rule: f.Rule, Signature: f.Signature, Formerly: f.Formerly, Aliases: f.Aliases, Class: f.Class, Follows: f.Follows, Warning: f.Warning, Defect: f.Defect}
}

func (f Sight) acceptedBy(patterns []string) bool { return verdict.Accepts(patterns, f.finding()) }

// countAccepted counts a run once for each pattern that it needed, however many findings and warnings it has.
func (s *Summary) countAccepted(x Run, patterns []string) {
	warned := warningsOf(x, patterns)
	for i, p := range patterns {
		silenced := func(w history.Warning) bool { return warnings.Accepts(p, w) }
		selected := func(f Sight) bool { return verdict.Pattern(p).Selects(f.finding()) }
		if slices.Index(patterns, p) == i && (slices.ContainsFunc(x.Seen, selected) || slices.ContainsFunc(warned, silenced)) {
			s.Accepted[p]++
		}
	}
}

// hiddenBugs returns a warning for each bug of a run that passes only because its whole rule is accepted.
func hiddenBugs(x Run, patterns []string) (all []history.Warning) {
	for _, f := range x.Seen {
		if w := verdict.HiddenBug(f.finding()); verdict.HidesBug(patterns, f.finding()) && !slices.ContainsFunc(all, w.Same) {
			all = append(all, w)
		}
	}
	return all
}

// ReadAcceptances returns what a file accepts today, and what it no longer does; without the file that is nothing.
func ReadAcceptances(file string, today time.Time) (accepted, expired []Acceptance, err error) {
	b, err := readPlanFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	var all []Acceptance
	if err := jsonplace.Decode(b, &all); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", file, err)
	}
	for i, a := range all {
		over, err := a.over(today)
		switch {
		case err != nil:
			return nil, nil, fmt.Errorf("%s: %w", file, jsonplace.At(b, fmt.Sprintf("[%d]", i), err))
		case over:
			expired = append(expired, a)
		default:
			accepted = append(accepted, a)
		}
	}
	return accepted, expired, nil
}

// over reports whether the last day is past.
func (a Acceptance) over(today time.Time) (bool, error) {
	if a.Rule == "" || a.Reason == "" {
		return false, errors.New("a rule and a reason are needed")
	}
	if a.Until == "" {
		return false, nil
	}
	last, err := time.ParseInLocation(time.DateOnly, a.Until, today.Location())
	if err != nil {
		return false, fmt.Errorf("until is %q; it must be a date, such as 2027-01-31", a.Until)
	}
	return !today.Before(last.AddDate(0, 0, 1)), nil
}
