package zootest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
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

// conclusive reports whether a run says anything about the program. One whose findings are all accepted does only if it
// would not have been vacuous without them.
func (h *hunt) conclusive(o *outcome.Outcome) bool {
	if o.Verdict != outcome.Fail {
		return o.Verdict == outcome.Pass
	}
	return !h.scenario.Partial || !slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Verdict == outcome.Vacuous })
}

// result returns what the verdict of a hunt rests on. Tested says that a run was conclusive, and late that the test's timeout
// ended the hunt. Seeds left unused for that reason, and faults that never fired, are reported without failing the test.
func (h *hunt) result(s campaign.Summary, tested bool, stalled mutexStalls, late bool) verdict.Result {
	r := s.Results()[0]
	r.Tolerant, r.Missing, r.Mismatches = true, 0, s.Mismatches
	var gap string
	incomplete := declared.Incomplete(s.Recipes)
	switch idle := h.idle(s); {
	case !tested && stalled.runs > 0: // this and the next also explain the undecided runs, and the canary
		return verdict.Result{Hollow: []string{stalled.describe(s)}}
	case !tested && late:
		return verdict.Result{Hollow: []string{"that proves nothing: " + noTime()}}
	case s.Runs == 0:
		return verdict.Result{Hollow: []string{"no run finished in time; raise -zoobreak.for"}}
	case len(incomplete) > 0:
		gap = fmt.Sprintf("%d runs prove nothing: %s.\n%s", s.Runs, strings.Join(incomplete, "; "), incompleteRemedy)
	case !tested:
		gap = fmt.Sprintf("%d runs prove nothing: %d were vacuous, %d undecided.\n%s", s.Runs, s.Runs-s.Unknown, s.Unknown, remedies)
	case len(idle) > 0:
		gap = printable.Sprintf("%d runs prove nothing about %s, which never had anything to examine. Does it call Result.Examined?", s.Runs, strings.Join(idle, ", "))
	default:
		return r
	}
	r.Hollow = []string{gap}
	return r
}

// whyNoPass words the first reason of a verdict. Unknown is why the first undecided run is.
func whyNoPass(v verdict.Verdict, s campaign.Summary, unknown string) string {
	switch reason := v.Reasons[0]; {
	case slices.ContainsFunc(v.Reasons, func(r verdict.Reason) bool { return r.Cause == verdict.UndecidedRuns }):
		return fmt.Sprintf("undecided: %d of %d runs have no verdict.%s", s.Unknown, s.Runs, whyUndecided(s, unknown))
	case reason.Cause == verdict.CanaryMissed:
		return fmt.Sprintf("%d runs prove nothing: %v", s.Runs, s.Canary)
	default:
		return reason.Text
	}
}

// bound says which failures a clean hunt rules out.
func bound(s campaign.Summary) string {
	p := card.RuleOfThree(s.Runs - s.Vacuous - s.Unknown)
	if p >= 1 {
		return "too few runs to bound the probability of one"
	}
	return fmt.Sprintf("one with a probability above %.2g per run would have been seen with 95 %% confidence, for these faults and this program only", p)
}
