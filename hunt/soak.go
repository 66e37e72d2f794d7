package hunt

import (
	"cmp"
	"context"
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Soaked is one line of a soak ledger: a range of seeds of one scenario, each run twice, in
// processes that have nothing in common but the plan.
type Soaked struct {
	Date       string   `json:"date"`
	Commit     string   `json:"commit"`
	Code       string   `json:"code"` // hash of the source that the runs depend on
	Scenario   string   `json:"scenario"`
	First      uint64   `json:"first"` // seeds, both included
	Last       uint64   `json:"last"`
	Events     uint64   `json:"events"`         // of one of the two runs of each seed
	Ops        int      `json:"ops"`            // client operations that were judged
	Violations int      `json:"violations"`     // seeds with a finding
	Unknown    int      `json:"unknown"`        // seeds without a verdict
	Vacuous    int      `json:"vacuous"`        // seeds that say nothing
	Mismatches int      `json:"mismatches"`     // seeds whose two runs differ
	Once       uint64   `json:"once,omitempty"` // seeds that had no second run: the soak ended early
	Hollow     []string `json:"hollow,omitempty"`

	gaps uint64 // of a sum of lines: seeds between First and Last that none of them has
}

// Seeds is how many seeds the line is about.
func (s Soaked) Seeds() uint64 { return s.Last - s.First + 1 - s.gaps }

// Bound is the probability in a run that no violation exceeds, with 95 % confidence, if none was seen. Seeds that
// say nothing do not lower it.
func (s Soaked) Bound() float64 { return card.RuleOfThree(int(s.Seeds()) - s.Vacuous - s.Unknown) }

// Clean reports whether nothing speaks against the line.
func (s Soaked) Clean() bool {
	return verdict.Decide(s.Result()).Status == verdict.Pass
}

// Soak runs the seeds of a scenario on one pool and then on the other, and counts what it
// has seen. What is found is confirmed and shrunk as Hunt does, and told to listen. A soak
// that ends early, or misses its canary, is an error: its line has the seeds that ran at least once, and
// the violations and mismatches that they showed.
func Soak(ctx context.Context, s *scenarios.Scenario, first, last uint64, pools [2]*worker.Pool, c Config) (Soaked, error) {
	c.Scenarios, c.From, c.To, c.KeepGoing = []*scenarios.Scenario{s}, first, last, true
	sum, once, err := pass(ctx, c, pools[0])
	line := Soaked{Scenario: s.Name, First: first, Last: first + uint64(len(once)) - 1}
	line.count(sum)
	line.Once = uint64(len(once))
	if err != nil {
		return line, err
	}
	c.Listen, c.Confirm, c.Shrink, c.Canary = Listener{}, 0, 0, 0
	_, again, err := pass(ctx, c, pools[1])
	line.Once -= uint64(len(again))
	for i := range again {
		if again[i] != once[i] {
			line.Mismatches++
		}
	}
	return line, err
}

// ending is what two runs of a seed must have in common. The digest alone would miss a judge that wavers.
type ending struct {
	digest  string
	verdict outcome.Verdict
}

// pass runs each seed of a soak once.
func pass(ctx context.Context, c Config, pool *worker.Pool) (sum Summary, all []ending, err error) {
	c.Pool, c.Listen.Run = pool, func(o *outcome.Outcome) { all = append(all, ending{o.Digest, o.Verdict}) }
	sum, _, err = Hunt(ctx, c)
	switch err = cmp.Or(err, ctx.Err()); {
	case err != nil:
	case sum.Canary.Missed():
		err = fmt.Errorf("the canary, %v", sum.Canary)
	case uint64(len(all)) != c.To-c.From+1:
		err = &CutShortError{Scenario: c.Scenarios[0].Name, Ran: len(all)}
	}
	return sum, all, err
}

func (s *Soaked) count(sum Summary) {
	s.Events, s.Ops, s.Hollow = sum.Events, sum.Ops, sum.Hollow
	s.Unknown, s.Vacuous, s.Mismatches = sum.Unknown, sum.Vacuous, sum.Mismatches
	s.Violations = sum.Verdicts[outcome.Fail.String()]
}
