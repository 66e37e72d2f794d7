package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
)

// contradiction is what a rule has observed. Only the table of excuses decides whether it is a finding.
type contradiction struct {
	excuses.Case
	rule, shape, text string
	evidence          []uint64
	cause             uint64        // the request from which it follows, or 0
	advice            string        // ends the message of a finding
	since             clock.Instant // when a stall began; clock.Never while the evidence is incomplete
}

// decide excuses a contradiction or reports it.
func (x *run) decide(r *checkers.Result, c contradiction) { show(r, c, excuses.For(x.Index, c.Case)) }

// show records a contradiction under its verdict.
func show(r *checkers.Result, c contradiction, e excuses.Excuse) {
	evidence := slices.Concat(c.evidence, e.Proof)
	if class, found := e.Class(); found {
		r.NextDefect = e.DefectName()
		r.FindWithCause(c.cause, c.rule, c.shape, class, evidence, "%s%s%s", c.text, e.How, c.advice)
		return
	}
	if e.Defect != "" {
		r.Threat(e.Defect, 1)
	}
	e.Count(&r.Excused, c.rule, c.text+e.How, evidence)
}

// Defect is a known defect of the current release of a client library. Its users cannot fix it, so a run that shows it is
// counted as a threat under the defect's ID, and does not fail unless its history says Strict.
type Defect struct {
	ID   string
	Text string
}

// KnownDefects returns all of them.
func KnownDefects() (all []Defect) {
	for _, row := range excuses.Table {
		if row.Defect != "" {
			all = append(all, Defect{row.Defect, row.Text})
		}
	}
	return all
}

// strict reports whether defects of libraries are findings.
func (x *run) strict() bool { return len(x.Censuses) > 0 && x.Censuses[0].Guest.Strict }

// excuseOfRun returns what excuses every rule at once. Its result is excuses.Bug if nothing does.
func (x *run) excuseOfRun() excuses.Excuse {
	return excuses.For(x.Index, excuses.Case{Kind: excuses.WholeRun, Strict: x.strict()})
}
