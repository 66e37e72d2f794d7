package opinion

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Judge has opinions on runs. The zero value asks everybody of each.
type Judge struct {
	// OneIn asks for an order in one of so many runs that pass. Those that fail are always searched.
	OneIn uint64
}

// Second is for scenarios.Options.
func (j Judge) Second(s *scenarios.Scenario, p *scenarios.Plan, log *history.Log, out *outcome.Outcome) {
	if len(log.Frames) == 0 { // raw clients use a number for several requests, which no library does
		add(out, excused(testify(witness.New(configOf(s, p)), log)))
	}
	found := out.Findings()
	if len(found) == 0 && !j.picks(p) {
		return
	}
	calls, placed := search(linear.OldNode(p.Knobs.FirstVersion), log), linear.OnNode
	add(out, calls)
	if len(found) > 0 {
		if all := search(linear.OldSubtree(p.Knobs.FirstVersion), log); all.Verdict != outcome.Unknown { // it came to an end
			calls, placed = all, linear.InSubtree
		}
	}
	if m := models[s.Name]; m != nil {
		add(out, search(m, log))
	}
	for i := range out.Checks {
		for k := range out.Checks[i].Findings {
			f := &out.Checks[i].Findings[k]
			f.Visible = visible(f, calls, placed, log)
		}
	}
}

// budget bounds the search for one order, in steps. With more of them than this a run takes longer to judge than
// to make, and most that are found at all are found within a few thousand.
const budget = 100_000

// testify asks the witness twice: with what the servers say, and by the word of clients alone, who may notice what
// servers would explain away. When a node's time to live was over only servers know.
func testify(w checkers.Checker, log *history.Log) outcome.Check {
	all := w.Check(log)
	if slices.ContainsFunc(log.Ops, mortal) {
		return all
	}
	own := w.Check(ofClients(log))
	for _, f := range own.Findings {
		if !slices.ContainsFunc(all.Findings, func(g outcome.Finding) bool { return f.Signature == g.Signature }) {
			all.Findings = append(all.Findings, f)
		}
	}
	all.Settle()
	return all
}

// mortal reports whether an operation asks for a node with a time to live.
func mortal(op history.Op) bool {
	return op.Detail != nil && (op.Detail.TTLMillis > 0 || slices.ContainsFunc(op.Detail.Parts, func(p history.Part) bool { return p.TTLMillis > 0 }))
}

// ofClients is the evidence without what servers say.
func ofClients(log *history.Log) *history.Log {
	own := &history.Log{Ops: log.Ops}
	for _, f := range log.Facts {
		if f.Client != 0 {
			own.Facts = append(own.Facts, f)
		}
	}
	return own
}

// search asks a model, if it searches at all, to do so within the budget.
func search(c checkers.Checker, log *history.Log) outcome.Check {
	if m, ok := c.(interface {
		Within(steps int) checkers.Checker
	}); ok {
		c = m.Within(budget)
	}
	return c.Check(log)
}

// configOf is what the witness must know of a run. A server that does not hear of its leader answers until the sync
// limit is over; and a client of one that stands still gives it up within its timeout. One of which only a stage stands
// still is alive to all others, and does not know that it is behind. Without a leader it may go on, read-only, for
// as long as it likes.
func configOf(s *scenarios.Scenario, p *scenarios.Plan) witness.Config {
	c := witness.Config{SessionTimeout: s.Session, Tick: scenarios.Tick, Beyond: p.Beyond, Aged: s.OldNodes}
	if p.Knobs.FirstSequence == 0 { // a container whose count of children has run over is taken for a new one, as by ZooKeeper
		c.Sweep = time.Duration(p.Knobs.ContainerCheck)
	}
	if !p.Modes.ReadOnly {
		c.Behind = scenarios.SyncLimit*scenarios.Tick + s.Session + stalled(p)
	}
	return c
}

// stalled is how long stages of servers stand still, all together.
func stalled(p *scenarios.Plan) (sum time.Duration) {
	for _, c := range p.Faults {
		if c.Kind == fault.Stall {
			sum += time.Duration(c.For)
		}
	}
	return sum
}

// picks draws runs by their latencies, so that a repeat is judged alike.
func (j Judge) picks(p *scenarios.Plan) bool { return j.OneIn <= 1 || p.Noise[0].Key%j.OneIn == 0 }

// add adds what a judge says who had something to look at and has come to an end. A run that passes is
// no less passed because a second opinion is missing.
func add(out *outcome.Outcome, c outcome.Check) {
	if c.Verdict == outcome.Pass || c.Verdict == outcome.Fail {
		out.Checks = append(out.Checks, c)
	}
}

// excused takes out what the service has never promised, as that a read behind a sync is fresh. Whether such a weakness does any
// harm is for the judges of the scenario to say: if it does none a run is not failed by it, and only counts how often it occurred.
func excused(c outcome.Check) outcome.Check {
	c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
		if f.Class == outcome.Limitation {
			c.Threats[f.Signature]++
		}
		return f.Class == outcome.Limitation
	})
	c.Settle()
	return c
}

// ofService are the checkers of what the service does, whoever uses it.
var ofService = []string{witness.Name, "replies", "calls", "agreement", "durability"}

// ofMetadata reports whether a rule is about what comes beside the answers, whatever call that is.
func ofMetadata(rule string) bool {
	return slices.ContainsFunc(witness.Rules(), func(r checkers.Rule) bool { return r.ID == rule && r.Severity == checkers.Metadata })
}

// visible says who can notice a finding, by a search for an order of all calls that are placed in one.
func visible(f *outcome.Finding, calls outcome.Check, placed func(*history.Op) bool, log *history.Log) outcome.Visibility {
	model := confirms[f.Checker]
	switch {
	case f.Checker == calls.Name:
		return outcome.UserVisible
	case slices.Contains(ofService, f.Checker) && calls.Verdict == outcome.Fail:
		return outcome.UserVisible
	case slices.Contains(ofService, f.Checker) && calls.Verdict == outcome.Pass && (ofMetadata(f.Rule) || searched(f, placed, log)):
		return outcome.MetadataOnly
	case model != nil && search(model, log).Verdict == outcome.Fail:
		return outcome.UserVisible
	}
	return ""
}

// searched reports whether all calls that contradict each other were given a place in an order.
func searched(f *outcome.Finding, placed func(*history.Op) bool, log *history.Log) bool {
	return !slices.ContainsFunc(log.Ops, func(op history.Op) bool {
		return slices.Contains(f.Evidence, op.Call) && !placed(&op)
	})
}
