package neighbors

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Result is what the run of one neighbor says about the saved failure.
type Result int

// The results.
const (
	Untested     Result = iota // it could not run, was vacuous or undecided, or missed the rule's precondition
	Passed                     // it could have shown the failure, and did not
	Failed                     // it shows the failure
	OtherFinding               // it fails in another way, which is a matter for a hunt
)

// Trial is one run of a neighbor.
type Trial struct {
	Result Result
	Cost   uint64
}

// CostOf stands for the processor time of a run, and unlike that is the same on every machine.
func CostOf(o *outcome.Outcome) uint64 { return o.Calls + o.Events }

// HangCost is the cost of a run that a watchdog has ended, after seconds without an event.
const HangCost = 1_000_000

// Runner runs neighbors. An error of Run ends the work.
type Runner struct {
	Run      func(*scenarios.Plan) (Trial, error)
	Progress func(Progress) // if set, it is called after each run
}

// Progress is how far Measure or Search has come.
type Progress struct{ Runs, Most int }

func (p Progress) String() string { return fmt.Sprintf("neighbor %d of at most %d", p.Runs, p.Most) }

// The family is chosen on one series of neighbors, and its rate is counted on another, because the best of several samples
// overstates it. Search uses the second, so a program that has not changed fails as it did.
var screening, counting = rng.New(1).Of("neighbors"), rng.New(2).Of("neighbors")

// trials runs neighbors, and adds up their cost.
type trials struct {
	set      *Set
	runner   Runner
	progress Progress
	cost     uint64
}

func (t *trials) run(f Family, series rng.Key, i int) (Result, error) {
	p := t.set.draw(f, series, i)
	if p == nil {
		return Untested, nil
	}
	trial, err := t.runner.Run(p)
	t.cost += trial.Cost
	t.progress.Runs++
	if t.runner.Progress != nil {
		t.runner.Progress(t.progress)
	}
	return trial.Result, err
}

// budget allows a number of runs, and fewer if they are costly.
type budget struct {
	fewest, most int
	cost         uint64
}

func (b budget) allows(runs int, cost uint64) bool {
	return runs < b.most && (runs < b.fewest || cost < b.cost)
}
