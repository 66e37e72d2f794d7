package judge

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

const (
	// longestComputation is how long a thread may be busy in a run without faults, too.
	longestComputation = 30 * time.Second
	// longestBudget is how long a search may have run when the run ends. The runs with a long outage show a loop that never ends.
	longestBudget = 90 * time.Second
)

// computation covers a busy thread that has polled nothing. One that has kept reading the clock until its loop ended was a search
// with a time budget. A short loop of another kind, or one that the run has cut off, may also be a wait, and gives a note.
func (j *judge) computation(e *entry) decision {
	facts := j.citedBy(e.Finding).facts
	i := slices.IndexFunc(facts, func(f *history.Fact) bool { return f.Kind == history.Spinning })
	if e.Rule != runchecks.BusyThread || i < 0 || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	const margin = time.Second // a thread that was busy until the end of the run was last seen a little earlier
	loop := facts[i].Guest
	hasEnded := loop.Computed > 0 && loop.Since.Add(loop.Computed+margin) < j.End.At
	mayEnd := loop.Timed && j.toldToStopAt(facts[i].Client).Sub(loop.Since) < longestBudget
	switch {
	case loop.Timed && hasEnded, mayEnd && e.previous != nil && e.previous.ruling == recorded.Harmless:
		return harmless
	case mayEnd, hasEnded && loop.Computed < longestComputation:
		w := optional.Warning(e.Finding)
		w.Remedy = "if that is no computation, let the thread block or sleep"
		return decision{ruling: recorded.Doubted, warning: w}
	}
	return decision{}
}
