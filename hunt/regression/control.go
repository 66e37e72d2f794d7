package regression

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A run that tests nothing has one of two causes: the test is wrong, or its faults left nothing to check. A control run
// without faults tells them apart.

// controlAfter is how many runs, from the first, must test nothing before the control run is made.
const controlAfter = 3

// untestedRuns follows the first runs of a hunt, as long as none tests anything.
type untestedRuns struct {
	left    uint64           // until the control run; 0 after it, or once a run has tested something
	first   *outcome.Outcome // of those runs
	byFault bool             // the control run tested something
	problem string           // why the control run did not, if it shows that
	found   []hunt.Found     // by the control run, and not accepted
}

// testsNothing reports whether a run without a finding has left a recipe, a workload or all of the test's checkers idle.
func (t *Test) testsNothing(o *outcome.Outcome) bool {
	if _, limited := o.Undecided(); limited || o.Verdict == outcome.Fail {
		return false
	}
	if o.Verdict == outcome.Vacuous || len(declared.Incomplete(o.Recipes)) > 0 {
		return true
	}
	unacknowledged := func(c outcome.Check) bool { return c.Name == opname.Acknowledged && c.Examined == 0 }
	judged := func(c outcome.Check) bool { return c.Examined > 0 && slices.Contains(t.Checkers, c.Name) } // an idle one may be left out
	return slices.ContainsFunc(o.Checks, unacknowledged) || len(t.Checkers) > 0 && !slices.ContainsFunc(o.Checks, judged)
}

// noteUntested takes the next run of a hunt, and makes the control run if that is due.
func (r *Result) noteUntested(u *untestedRuns, o *outcome.Outcome) {
	if u.left == 0 || !r.testsNothing(o) {
		u.left = 0
		return
	}
	u.first = cmp.Or(u.first, o)
	u.left--
	if u.left > 0 {
		return
	}
	plan, control, err := hunt.Baseline(r.Seeds.Config.Pool, r.Scenarios[0], 1)
	switch {
	case err != nil || control.History == nil: // the hunt's own runs report that
	case r.testsNothing(control):
		u.problem = whyCallsFail(control)
		if u.problem != "" {
			r.Warnings = append(r.Warnings, Warning(warnings.PartlyTested, "first seeds", "the first seeds have tested nothing: %s", u.problem))
		}
	default:
		u.byFault = control.Verdict == outcome.Pass
		for _, f := range hunt.NotAccepted(control, r.Patterns()) {
			u.found = append(u.found, hunt.Seen(r.Scenarios[0], plan, control, f))
		}
	}
}

// addControlFailure makes a failure of the control run a finding of the test, unless the seeds have found one of their own.
func (r *Result) addControlFailure(ctx context.Context) error {
	s := r.Seeds
	i := slices.IndexFunc(s.untested.found, r.IsNews)
	if i < 0 || slices.ContainsFunc(s.Found, r.IsNews) {
		return nil
	}
	seen := s.untested.found[i]
	t := hunt.Triager{Pool: s.Config.Pool, Runs: s.Config.Shrink, Replays: s.Config.Confirm}
	f, err := t.Triage(ctx, seen.Scenario, seen.Plan, seen.Finding.Signature)
	if f.Finding.Signature == "" { // no replay has shown it
		f.Finding, f.Outcome, f.Plan = seen.Finding, seen.Outcome, seen.Plan
	}
	s.Found = append(s.Found, f)
	return err
}

// whyCallsFail returns the error of a run in which every recorded call fails, or every create of a recipe. Otherwise it is empty.
func whyCallsFail(o *outcome.Outcome) string {
	if err := commonError(o.History, opname.IsCall); err != "" {
		return printable.Sprintf("every recorded call failed, even without faults: %s", err)
	}
	creates := func(op *history.Op) bool {
		return op.Kind == history.Wire && strings.HasPrefix(op.Name, "create")
	}
	incomplete := declared.Incomplete(o.Recipes)
	if err := commonError(o.History, creates); err != "" && len(incomplete) > 0 {
		return printable.Sprintf("%s: every create failed, even without faults: %s", incomplete[0], err)
	}
	return ""
}

// commonError returns the most frequent error of the selected operations, or "" if one of them has succeeded.
func commonError(log *history.Log, selects func(*history.Op) bool) (common string) {
	counts := map[string]int{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Client == 0 || !selects(op) { // the probe is not the test's program
			continue
		}
		err := op.Error
		if op.Code != 0 {
			err = fmt.Sprint(op.Code)
		} else if op.Status == history.OK {
			return ""
		}
		if err != "" {
			counts[err]++
		}
		if counts[err] > counts[common] {
			common = err
		}
	}
	return common
}

// blameFaults names the faults that kept the first run from testing anything. It is empty unless they are the cause.
func (u *untestedRuns) blameFaults() string {
	if !u.byFault {
		return ""
	}
	const most = 3
	var fired []string
	for _, f := range u.first.Faults {
		onlyDelays := f.Kind == string(fault.Hold) || f.Kind == string(fault.QuietEnd) || f.Kind == string(fault.SlowThread)
		if f.Fired > 0 && !onlyDelays {
			fired = append(fired, f.Clause)
		}
	}
	if len(fired) == 0 {
		return ""
	}
	if len(fired) > most {
		fired = append(fired[:most], fmt.Sprintf("and %d more", len(fired)-most))
	}
	return printable.Sprintf("The test works without faults. In seed %s, these left nothing to check: %s.\n"+
		"Run more seeds, or let the program go on after an error.", u.first.Seed, strings.Join(fired, "; "))
}
