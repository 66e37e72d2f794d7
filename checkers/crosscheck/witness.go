package crosscheck

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Witness runs the witness twice: on the whole history, and on what the clients saw alone, since they may notice what
// the servers' facts would explain away.
type Witness struct{ checkers.Checker }

func (w Witness) Check(log *history.Log) outcome.Check {
	if len(log.Frames) > 0 { // raw clients reuse xids, which no library does
		return outcome.Check{Name: w.Name(), Verdict: outcome.Vacuous}
	}
	all := w.Checker.Check(log)
	if !slices.ContainsFunc(log.Ops, asksForTTL) { // only servers know when a time to live was over
		for _, f := range w.Checker.Check(ofClients(log)).Findings {
			if !slices.ContainsFunc(all.Findings, func(g outcome.Finding) bool { return f.Signature == g.Signature }) {
				all.Findings = append(all.Findings, f)
			}
		}
	}
	return judge.Unpromised(all)
}

func asksForTTL(op history.Op) bool {
	return op.Detail != nil && (op.Detail.TTLMillis > 0 || slices.ContainsFunc(op.Detail.Parts, func(p history.Part) bool { return p.TTLMillis > 0 }))
}

// ofClients is the history without the servers' facts.
func ofClients(log *history.Log) *history.Log {
	own := &history.Log{Initial: log.Initial, Ops: log.Ops}
	for _, f := range log.Facts {
		if f.Client != 0 {
			own.Facts = append(own.Facts, f)
		}
	}
	return own
}
