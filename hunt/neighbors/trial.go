package neighbors

import (
	"fmt"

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
	OtherFinding               // it fails in another way, and only its own failure counts
)

// Trial is one run of a neighbor.
type Trial struct {
	Result Result
	Cost   uint64 // see effort.Of
}

// HangCost is the cost of a run that a watchdog has ended, after seconds without an event.
const HangCost = 1_000_000

// Runner runs neighbors. An error of Run ends the work.
type Runner struct {
	Run      func(*scenarios.Plan) (Trial, error)
	Progress func(Progress) // if set, it is called after each run
	// Weak, if set, is called before the first run of a search that can show little even if no neighbor fails.
	Weak func(reason string)
}

// Progress is how far Measure or Search has come.
type Progress struct{ Runs, Most int }

func (p Progress) String() string { return fmt.Sprintf("neighbor %d of at most %d", p.Runs, p.Most) }

// series keys the neighbors. Measure and Search run the same ones, so a program that has not changed fails as it did.
var series = rng.New(2).Of("neighbors")

// trials runs neighbors, and adds up their cost.
type trials struct {
	set      *Set
	runner   Runner
	progress Progress
	cost     uint64
}

func (t *trials) run(f Family, i int) (Trial, error) {
	p := t.set.draw(f, i)
	if p == nil {
		return Trial{Result: Untested}, nil
	}
	trial, err := t.runner.Run(p)
	t.cost += trial.Cost
	t.progress.Runs++
	if t.runner.Progress != nil {
		t.runner.Progress(t.progress)
	}
	return trial, err
}

// limit allows a number of runs, and fewer if they are costly.
type limit struct {
	fewest, most int
	cost         uint64
}

func (l limit) allows(runs int, cost uint64) bool {
	return runs < l.most && (runs < l.fewest || cost < l.cost)
}
