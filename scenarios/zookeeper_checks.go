package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// crossCheckZooKeeper has two cross-checks. The witness compares what clients were told with the zxids that came with it.
// The znode model knows no zxids: it searches for any order that explains the answers, so it also shows whether a client
// could notice what another checker found.
func crossCheckZooKeeper(s *Scenario, p *Plan) CrossChecks {
	first := p.Knobs.FirstVersion
	return CrossChecks{
		Checkers:   []checkers.Checker{witnessCheck{witness.New(witnessConfig(s, p))}},
		Models:     []checkers.Checker{linear.OldNode(first)},
		Visibility: func(log *history.Log) func(*outcome.Finding) outcome.Visibility { return visibilityIn(log, first) },
	}
}

// witnessConfig bounds how stale a read may be. A server that lost its leader answers until the sync limit is over, and a
// client leaves a paused server within its timeout. A server with a stalled stage looks alive and does not know that it
// lags. A read-only server may lag without bound.
func witnessConfig(s *Scenario, p *Plan) witness.Config {
	c := witness.Config{SessionTimeout: p.grantedSession(), Tick: Tick, Beyond: p.Beyond || p.Knobs.hindrance() != "", Aged: s.OldNodes}
	if p.Knobs.FirstSequence == 0 { // like ZooKeeper, a server takes a container whose child count overflowed for a new one
		c.Sweep = time.Duration(p.Knobs.ContainerCheck)
	}
	if p.Modes.ReadOnly || p.Knobs.hindrance() != "" {
		return c
	}
	c.Behind = SyncLimit*Tick + p.Bounds().Session
	for _, f := range p.Faults {
		if f.Kind == fault.Stall {
			c.Behind += time.Duration(f.For)
		}
	}
	return c
}

// witnessCheck runs the witness twice: on the whole history, and on what the clients saw alone, since they may notice what
// the servers' facts would explain away.
type witnessCheck struct{ checkers.Checker }

func (w witnessCheck) Check(log *history.Log) outcome.Check {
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
	// What ZooKeeper never promised, such as a fresh read after a sync, is counted and fails no run. Whether it does harm is
	// for the scenario's checkers to say.
	all.Findings = slices.DeleteFunc(all.Findings, func(f outcome.Finding) bool {
		if f.Class == outcome.Limitation {
			all.Threats[f.Signature]++
		}
		return f.Class == outcome.Limitation
	})
	all.Settle()
	return all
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

// ofService names the checkers of what ZooKeeper does, whichever program uses it.
var ofService = []string{witness.Name, "replies", "calls", "agreement", "durability"}

// visibilityIn returns a function that says who can notice a finding, by searching for an order of the calls.
func visibilityIn(log *history.Log, firstVersion int32) func(*outcome.Finding) outcome.Visibility {
	calls, placed := search(linear.OldSubtree(firstVersion), log), linear.InSubtree
	if calls.Verdict == outcome.Unknown {
		calls, placed = search(linear.OldNode(firstVersion), log), linear.OnNode
	}
	return func(f *outcome.Finding) outcome.Visibility {
		model, service := confirms[f.Checker], slices.Contains(ofService, f.Checker)
		unplaced := func(op history.Op) bool { return slices.Contains(f.Evidence, op.Call) && !placed(&op) }
		switch {
		case f.Checker == calls.Name, service && calls.Verdict == outcome.Fail:
			return outcome.UserVisible
		case service && calls.Verdict == outcome.Pass && (ofMetadata(f.Rule) || !slices.ContainsFunc(log.Ops, unplaced)):
			return outcome.MetadataOnly
		case model != nil && search(model, log).Verdict == outcome.Fail:
			return outcome.UserVisible
		}
		return ""
	}
}

// ofMetadata reports whether a rule is about zxids, versions or times that accompany answers.
func ofMetadata(rule string) bool {
	return slices.ContainsFunc(witness.Rules(), func(r checkers.Rule) bool { return r.ID == rule && r.Severity == checkers.Metadata })
}

// confirms has the model that can confirm a checker's findings, also for a program that has no Model: a lease that ends by
// a clock is a lock to a client that sees two holders.
var confirms = map[string]checkers.Checker{
	"lock": linear.Lock(), "effects": linear.Lock(), "fenced-effects": linear.Lock(), "belief": linear.Lock(), "recipe-exclusion": linear.Lock(),
	"recipe-sharing": linear.ReadWrite(), "recipe-permits": linear.Semaphore(2), "recipe-reigns": linear.Election(), "recipe-observers": linear.Election(),
	"recipe-gate": linear.Barrier(), "recipe-phase": linear.DoubleBarrier(), "recipe-counter": linear.Counter(), "recipe-numbers": linear.Sequencer(),
	"recipe-value": linear.Value(), "recipe-meetings": linear.Rendezvous(), "recipe-config": linear.Config(), "commit": linear.Commit(),
	"queue-order": linear.Queue(), "queue-once": linear.Queue(), "queue-priority": linear.PriorityQueue(),
}

// ModelsOf returns the checkers that may have a linearization to draw for a finding, the most specific first. Some are
// nil, and some are no models.
func (set *CheckerSet) ModelsOf(f outcome.Finding) []checkers.Checker {
	first := set.plan.Knobs.FirstVersion
	return slices.Concat([]checkers.Checker{confirms[f.Checker], set.scenario.Model, linear.OldNode(first), linear.OldSubtree(first)}, set.own, set.service)
}
