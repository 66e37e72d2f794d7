package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const samplesChecker = "recipe-cache-samples"

// CacheFreshRule is broken by a cache that lags although nothing delays it.
const CacheFreshRule = "CACHE-fresh"

var sampleRules = []checkers.Rule{
	{ID: CacheFreshRule, Checker: samplesChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: CutWhileIn,
		Quote: "Whenever there are no faults and no writes, a cache is current and shows the state on the servers."},
}

// CacheSamples checks caches between faults. A program reads the tree ("look"), records what its cache shows ("sample", with
// Value 1 if the cache calls itself current), and reads the tree again.
func CacheSamples(b progress.Bounds) checkers.Checker {
	return checkers.New(samplesChecker, sampleRules, func(e *checkers.Evidence, r *checkers.Result) {
		d := progress.Find(e.Log, b)
		var writes []held.Interval
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.Recipe && slices.Contains([]string{"set", "replace", "delete"}, op.Name) {
				writes = append(writes, d.Span(op))
			}
		}
		// A write whose client gave up takes effect soon after, and a cache reads everything again after a reconnect.
		busy := held.Union(held.Union(writes).Extended(b.Call()/10), d.Unsteady().Extended(b.Call()), injected(e.Log).Extended(b.Call()/3))
		looks, samples := map[int]*history.Op{}, map[int]*history.Op{} // the latest of each client
		for i := range e.Ops {
			op := &e.Ops[i]
			before, sample := looks[op.Client], samples[op.Client]
			switch {
			case op.Kind == history.Recipe && op.Name == "sample":
				samples[op.Client] = op
			case op.Kind == history.Recipe && op.Name == "look":
				looks[op.Client], samples[op.Client] = op, nil
				if sample != nil && before != nil && op.Status == history.OK && before.Text == op.Text && !busy.Touches(before.CallAt, op.ReturnAt) {
					r.Threat(CutWhileIn, len(e.Lost(op.Client, 0, op.Call)))
					checkSample(r, before, sample)
				}
			}
		}
	})
}

func checkSample(r *checkers.Result, look, sample *history.Op) {
	r.Examined(1)
	switch who := checkers.ClientName(sample.Client); {
	case sample.Text != look.Text:
		r.Find(CacheFreshRule, "not what is there", outcome.Bug, []uint64{look.Call, sample.Call},
			"%s's cache showed [%s] at %s, but the servers had held [%s] since %s or earlier", who, sample.Text, sample.CallAt, look.Text, look.CallAt)
	case sample.Value == 0:
		r.Find(CacheFreshRule, "not current", outcome.Bug, []uint64{sample.Call}, "%s's cache reported at %s that it is not current, although its client was connected", who, sample.CallAt)
	}
}
