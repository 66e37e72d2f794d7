package hunt

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/reports"
)

// warnOfUnjudged names what a test has stated, and no run has judged. It depends on all runs together, so it replaces the
// warnings of shards. A hunt with findings ends too early to know.
func (s *Summary) warnOfUnjudged() {
	s.Warnings = slices.DeleteFunc(slices.Clone(s.Warnings), func(w reports.Warning) bool {
		return declared.IsUntested(w.Warning) && isOfHunt(w) || w.Kind == warnings.DeclarationUnreadable
	})
	for _, t := range s.scenarios {
		if s.Findings == 0 {
			for _, w := range declared.Untested(t.counts.Recipes) {
				s.warn(t.name, w)
			}
		}
		for _, w := range unreadableDeclarations(t.counts.Declared) {
			s.warn(t.name, w)
		}
	}
}

func unreadableDeclarations(roles outcome.Declared) (all []history.Warning) {
	for _, r := range roles {
		for _, x := range r.Ignored {
			if x.Reason == outcome.Unreadable {
				all = append(all, history.Warning{
					Kind: warnings.DeclarationUnreadable, Subject: r.Role, Remedy: x.Problem,
					Message: fmt.Sprintf("%s has logged declarations that cannot be read, and that were not checked, such as %q", r.Role, x.Example),
				})
			}
		}
	}
	return all
}
