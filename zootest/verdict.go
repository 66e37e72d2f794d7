package zootest

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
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

// conclusive reports whether a run says anything about the program. One whose findings are all accepted does only if it
// would not have been vacuous without them.
func (h *hunt) conclusive(o *outcome.Outcome) bool {
	if o.Verdict != outcome.Fail {
		return o.Verdict == outcome.Pass
	}
	return !h.scenario.Partial || !slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Verdict == outcome.Vacuous })
}

// bound says which failures a clean hunt rules out.
func bound(s campaign.Summary) string {
	p := card.RuleOfThree(s.Runs - s.Vacuous - s.Unknown)
	if p >= 1 {
		return "too few runs to bound the probability of one"
	}
	return fmt.Sprintf("one with a probability above %.2g per run would have been seen with 95 %% confidence, for these faults and this program only", p)
}
