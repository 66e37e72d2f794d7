package judge

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// longestComputation is how long a thread may be busy in a run without faults, too.
const longestComputation = 30 * time.Second

// computation covers a busy thread that has polled nothing, and has ended its loop by itself. That may be a search with a time
// budget, which happens to begin after a fault. It may also be a wait for another thread, so it stays a doubt.
func (j *judge) computation(e *entry) decision {
	if e.Rule != runchecks.BusyThread || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	hasEnded := func(f *history.Fact) bool {
		if f.Kind != history.Spinning || f.Guest.Computed == 0 {
			return false
		}
		const margin = time.Second // a thread that was busy until the end of the run was last seen a little earlier
		return f.Guest.Computed < longestComputation && f.Guest.Since.Add(f.Guest.Computed+margin) < j.End.At
	}
	w := optional.Warning(e.Finding)
	w.Remedy = "if that is a computation, accept " + e.Rule + "; otherwise let the thread block or sleep"
	return decision{ruling: recorded.Doubted, warning: w}.onlyIf(slices.ContainsFunc(j.citedBy(e.Finding).facts, hasEnded))
}
