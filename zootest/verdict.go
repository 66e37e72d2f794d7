package zootest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/card"
)

// remedies lists every way to make a run count.
const remedies = `A run is vacuous if nothing that the program did was checked, or if it had faults and none fired. Do one of these:
  - Connect to p.Servers() through p.Dial. In tier B (zoobreak test) a plain net.Dial reaches them too.
  - Wait for the session, or for the reply to a request, before the program returns.
  - Report a lock with p.Acquired and p.Released, or use a p.Counter.
  - Check a property of your own with a Promise, or pass a checker to Judge.
  - If no fault fired, run more seeds, or keep the program working while p.Running() is true.`

const incompleteRemedy = "Check the recipe's paths, ACLs and number of clients. To see why a call fails, pass its error to t.Error."

// ending is what a hunt has come to.
type ending struct {
	campaign.Summary
	early   string // see cutShort
	unknown string // why the first undecided run is
	stalled mutexStalls
}

func (e *ending) count(o *outcome.Outcome) {
	e.stalled.count(o)
	if o.Verdict == outcome.Unknown {
		e.unknown = cmp.Or(e.unknown, o.Reason)
	}
}

// policy returns the rules of the test's verdict.
func (h *hunt) policy() verdict.GoTest {
	return verdict.GoTest{Checkers: h.judges, Expect: verdict.Pattern(h.expected)}
}

// whyNoPass words the reason of a verdict that explains the most.
func (h *hunt) whyNoPass(v verdict.Verdict, e *ending) string {
	gaps := h.policy().Gaps(e.Results())
	untested := slices.ContainsFunc(gaps, func(g verdict.Gap) bool {
		return g.Kind == verdict.NoRuns || g.Kind == verdict.NoConclusiveRun
	})
	switch {
	case v.Has(verdict.NotViolated) && e.early != "":
		return fmt.Sprintf("%q is expected, and was not seen so far: %s", h.expected, noTime())
	case v.Has(verdict.NotViolated):
		return fmt.Sprintf("%q is expected, and none of %d runs shows it. If it was fixed, remove the Expect.", h.expected, e.Runs)
	case untested && e.stalled.runs > 0:
		return e.stalled.describe(e.Summary)
	case untested && e.early != "":
		return "that proves nothing: " + noTime()
	case e.Runs == 0:
		return "no run finished in time; raise -zoobreak.for"
	case v.Has(verdict.UndecidedRuns):
		return fmt.Sprintf("undecided: %d of %d runs have no verdict.%s", e.Unknown, e.Runs, whyUndecided(e.Summary, e.unknown))
	case v.Has(verdict.CanaryMissed):
		return fmt.Sprintf("%d runs prove nothing: %v", e.Runs, e.Canary)
	case v.Has(verdict.Vacuous):
		return describeGaps(gaps, e.Summary)
	}
	return v.Explain(false)
}

// describeGaps words the gaps of the first kind, with their remedy.
func describeGaps(gaps []verdict.Gap, s campaign.Summary) string {
	var subjects []string
	for _, g := range gaps {
		if g.Kind == gaps[0].Kind {
			subjects = append(subjects, g.Subject)
		}
	}
	switch gaps[0].Kind {
	case verdict.IncompleteRecipe:
		return fmt.Sprintf("%d runs prove nothing: %s.\n%s", s.Runs, strings.Join(subjects, "; "), incompleteRemedy)
	case verdict.IdleChecker:
		return printable.Sprintf("%d runs prove nothing about %s, which never had anything to examine. Does it call Result.Examined?",
			s.Runs, strings.Join(subjects, ", "))
	}
	return fmt.Sprintf("%d runs prove nothing: %d were vacuous, %d undecided.\n%s", s.Runs, s.Runs-s.Unknown, s.Unknown, remedies)
}

// bound says which failures a clean hunt rules out.
func bound(s campaign.Summary) string {
	p := card.RuleOfThree(s.Runs - s.Vacuous - s.Unknown)
	if p >= 1 {
		return "too few runs to bound the probability of one"
	}
	return fmt.Sprintf("one with a probability above %.2g per run would have been seen with 95 %% confidence, for these faults and this program only", p)
}
