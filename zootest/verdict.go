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

const incompleteRemedy = "Check the recipe's paths, ACLs and number of clients. To see why a call fails, pass its error to t.Error."

// ending is what a hunt has come to.
type ending struct {
	campaign.Summary
	early   string // see cutShort
	unknown string // why the first undecided run is
	stalled mutexStalls
	vacuous vacuousRuns
	misuse  string // the message of that signature
	stop    func() // ends the hunt

	untested untestedRuns
}

func (e *ending) count(o *outcome.Outcome) {
	e.stalled.count(o)
	e.vacuous.count(o)
	if f, found := o.Find(misuse); found && e.misuse == "" {
		e.misuse = f.Message
		e.stop()
	}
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
		return fmt.Sprintf("%q is expected, and did not show in %s. If it was fixed, remove the Expect.", h.expected, countRuns(e.Runs))
	case untested && e.stalled.runs > 0:
		return e.stalled.describe(e.Summary)
	case untested && e.early != "":
		return "that proves nothing: " + noTime()
	case e.Runs == 0:
		return "no run finished in time; raise -zoobreak.for"
	case v.Has(verdict.UndecidedRuns):
		return fmt.Sprintf("undecided: %s.%s", noVerdict(e.Summary), whyUndecided(e.Summary, e.unknown))
	case v.Has(verdict.CanaryMissed):
		return fmt.Sprintf("%s: %v", proveNothing(e.Runs), e.Canary)
	case v.Has(verdict.Vacuous) && e.untested.problem != "":
		return "the hunt tests nothing: " + e.untested.problem
	case v.Has(verdict.Vacuous):
		return describeGaps(gaps, e)
	}
	return v.Explain(false)
}

// describeGaps words the gaps of the first kind, with their remedy.
func describeGaps(gaps []verdict.Gap, e *ending) string {
	var subjects []string
	for _, g := range gaps {
		if g.Kind == gaps[0].Kind {
			subjects = append(subjects, g.Subject)
		}
	}
	switch gaps[0].Kind {
	case verdict.IncompleteRecipe:
		return fmt.Sprintf("%s: %s.\n%s", proveNothing(e.Runs), strings.Join(subjects, "; "), cmp.Or(e.untested.blameFaults(), incompleteRemedy))
	case verdict.IdleChecker:
		return printable.Sprintf("%s about %s, which never had anything to examine. Does it call Result.Examined?",
			proveNothing(e.Runs), strings.Join(subjects, ", "))
	}
	if faults := e.untested.blameFaults(); faults != "" {
		return fmt.Sprintf("%s.\n%s", proveNothing(e.Runs), faults)
	}
	return fmt.Sprintf("%s: %d vacuous, %d undecided.%s", proveNothing(e.Runs), e.Runs-e.Unknown, e.Unknown, e.vacuous.describe())
}

// bound says which failures a clean hunt rules out.
func bound(s campaign.Summary) string {
	p := card.RuleOfThree(s.Runs - s.Vacuous - s.Unknown)
	if p >= 1 {
		return "too few runs to bound the probability of one"
	}
	return fmt.Sprintf("one with a probability above %.2g per run would have been seen with 95 %% confidence, for these faults and this program only", p)
}
