package hunt

import (
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// addWrites adds the call sites of an observing run to a seed, so that those which no seed has tried are counted too.
func (r *seedResult) addWrites(o observation) {
	if !o.WatchedWrites || o.Failed {
		return
	}
	r.Outcome.Writes = lostreply.Sum(r.Outcome.Writes, o.outcome.Writes)
	if len(o.Writes) == 0 {
		r.Outcome.Warn(lostreply.NoTarget(o.outcome.Writes))
	}
}

// confirmLostReply warns the reader if the test is flaky, so that the function may have no part in its failure.
func (f *Found) confirmLostReply(r *lab.Runner) {
	if f.Finding.Rule != lostreply.Rule {
		return
	}
	if out := f.runInstead(r, trial.WithoutFaults(f.Plan)); out != nil && len(out.Findings()) > 0 {
		f.noteOnce("The same plan also fails without the lost reply: " + out.Findings()[0].Message)
	}
}

func (f *Found) lostReplyNotes() []string {
	if f.Finding.Rule != lostreply.Rule {
		return nil
	}
	return []string{"The test may simply be too strict: only the function's contract says whether it may repeat a write, or fail after one."}
}
