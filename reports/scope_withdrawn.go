package reports

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Withdraw removes the claims of checkers whose violations were accepted, or only warned of.
func (s *Scope) Withdraw(checkers []string) {
	for _, name := range checkers {
		claims, failures := []string{cmp.Or(correct.Checker(name), "the checker "+name)}, []string(nil)
		for _, check := range programChecks {
			if check.name == name {
				claims, failures = append(claims, s.Worded(check.holds)), append(failures, check.failure)
			}
		}
		for _, p := range premises {
			if slices.Contains(p.checkers, name) {
				claims = append(claims, p.remains)
			}
		}
		if name == processChecker || name == "background-crash" {
			claims, failures, s.silent.failed = append(claims, noCrashes, noOtherCrashes), append(failures, "a crash", "a hang", "a declared failure"), true
			for _, role := range s.silent.roles {
				claims = append(claims, role+finishes)
			}
		}
		s.Checked = slices.DeleteFunc(s.Checked, func(claim string) bool { return slices.Contains(claims, claim) })
		s.cover(slices.DeleteFunc(s.failures, func(failure string) bool { return slices.Contains(failures, failure) }))
	}
}

// Gaps returns the entries of Unchecked that a short result needs. That a program has no lock is no news to its author.
func (s *Scope) Gaps() []string {
	return slices.DeleteFunc(slices.Clone(s.Unchecked), func(line string) bool { return line == s.silent.undeclared })
}

// Forget removes an assertion that is not the user's.
func (s *Scope) Forget(a outcome.Assertion) {
	s.Checked = slices.DeleteFunc(s.Checked, func(claim string) bool { return claim == heldText(a) })
}

func heldText(a outcome.Assertion) string {
	return fmt.Sprintf("%s %q held in %s", a.Kind, a.Name, printable.Count(a.True, "report"))
}
