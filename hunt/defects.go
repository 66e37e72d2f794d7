package hunt

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// findingKey tells the findings of a hunt apart. A library's defect and the user's bug can have one signature.
type findingKey struct{ signature, defect string }

func keyOf(f outcome.Finding) findingKey { return findingKey{f.Signature, f.Defect} }

// looksPast reports whether a finding is a library's defect, behind which the hunt goes on to look for the user's own bugs.
func (c *Config) looksPast(f outcome.Finding) bool { return f.Defect != "" && c.Wanted == "" }

// confirmDefect takes the name from a finding whose call sites do not show the library's recipe.
func (f *Found) confirmDefect() {
	if f.Outcome != nil && defects.NeedsCallSites(f.Finding) && !defects.Confirmed(f.Outcome.History, f.Finding) {
		f.Outcome = judge.WithoutDefect(f.Outcome, f.Finding)
		f.Finding.Defect = ""
	}
}

// changesBlame reports whether a candidate shows a library's defect in place of the user's bug, or the reverse. A large plan may hide
// the defect that a smaller one shows, so the report names that.
func (s *shrinking) changesBlame(t trial.Trial, out *outcome.Outcome) bool {
	first, known := s.originalRun().Find(s.signature)
	now, _ := out.Find(s.signature)
	if known && first.Defect == "" && now.Defect != "" {
		if confirmed, err := s.runner.ConfirmDefects(t, out, []string{now.Defect}); err == nil {
			now, _ = confirmed.Find(s.signature)
			s.found.suspectDefect(now.Defect)
		}
	}
	return known && now.Defect != first.Defect
}

// suspectDefect notes the defect that explains the same signature in a smaller plan. It is no name, so it cannot be accepted.
func (f *Found) suspectDefect(name string) {
	if d, known := defects.Find(name); known {
		f.noteOnce(fmt.Sprintf("A smaller plan fails in the same way because of %s, a known defect of %s. It may be the cause here too, "+
			"but this run does not prove that.", d.Name, d.Title))
	}
}
