package zoo

import (
	"context"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Scenarios are those in which every bug is hunted: the exact ones about the service, each with all that it
// can do. A general scenario has the shares of time of those that were folded into it.
func Scenarios() []*scenarios.Scenario {
	general, folded := library.General(), map[string]float64{}
	for _, s := range library.Phases() {
		folded[s.FoldedInto]++
	}
	for _, s := range general {
		s.Weight = 1 + folded[s.Name]
	}
	return append([]*scenarios.Scenario{
		scenarios.Servers(), library.Handovers(), library.Observers(), scenarios.Reconfig(),
		scenarios.Wire(), library.WireReconfig(), library.Edges(), scenarios.Calls(), library.ServersCore(),
	}, general...)
}

// Bench is how bugs are hunted.
type Bench struct {
	Pool   *worker.Pool
	Budget time.Duration // processor time of one hunt
	Hunts  int           // of each bug, as long as they can change the median
	Shrink int           // runs that shrinking the first finding may take; 0: it is not shrunk

	memory *memory
}

// NewBench returns one that has run nothing yet.
func NewBench(pool *worker.Pool, budget time.Duration, hunts, shrink int) *Bench {
	return &Bench{pool, budget, hunts, shrink, newMemory(pool.Lab.Workers)}
}

// Hunt is one hunt for a bug.
type Hunt struct {
	Seed     uint64        `json:"seed"` // the first
	Found    bool          `json:"found"`
	Rule     string        `json:"rule,omitempty"`
	Scenario string        `json:"scenario,omitempty"`
	By       string        `json:"by,omitempty"` // the strategy whose turn it was
	Runs     int           `json:"runs"`
	Reached  int           `json:"reached"` // runs in which a server came to the bug's switch
	Events   uint64        `json:"events"`
	Ops      int           `json:"ops"` // of clients, which were judged
	CPU      time.Duration `json:"cpu_ns"`
}

// Result is what a strategy makes of a bug.
type Result struct {
	Bug      bugs.Bug        `json:"bug"`
	Strategy string          `json:"strategy"`
	Budget   time.Duration   `json:"budget_ns"`
	Date     string          `json:"date"`
	Commit   string          `json:"commit"`
	Hunts    []Hunt          `json:"hunts"`
	Size     *scenarios.Size `json:"size,omitempty"` // of the first finding, when it is shrunk
	Plan     *scenarios.Plan `json:"-"`              // which that is
}

// apart is how far the first seeds of two hunts are from each other.
const apart = 1_000_000

// Measure hunts a bug several times, each time with other seeds. When most of the hunts have found nothing, so has the median,
// and the others are not made.
func (b *Bench) Measure(ctx context.Context, bug bugs.Bug, strategy string) (r Result, err error) {
	r = Result{Bug: bug, Strategy: strategy, Budget: b.Budget}
	for i := 0; i < b.Hunts && len(r.Hunts)-r.Found() <= b.Hunts/2; i++ {
		h, f, err := b.hunt(ctx, bug, strategy, uint64(i)*apart+1)
		if err != nil || ctx.Err() != nil {
			return r, err
		}
		r.Hunts = append(r.Hunts, h)
		if !h.Found || r.Size != nil || b.Shrink == 0 {
			continue
		}
		shrunk, err := hunt.Triager{Pool: b.Pool, Runs: b.Shrink, Replays: 1}.Triage(ctx, f.Scenario, f.Plan, f.Finding.Signature)
		if err != nil || ctx.Err() != nil {
			return r, err
		}
		size := shrunk.Plan.Size()
		r.Size, r.Plan = &size, shrunk.Plan
	}
	return r, nil
}

func (b *Bench) hunt(ctx context.Context, bug bugs.Bug, strategy string, seed uint64) (h Hunt, f hunt.Found, err error) {
	h.Seed = seed
	s, err := search.New(strategy, Scenarios(), seed)
	if err != nil {
		return h, f, err
	}
	err = hunt.Search(ctx, b.memory, s, []string{string(bug)}, func(t search.Try, a trial.Answer) bool {
		h.Runs++
		h.CPU, h.Events, h.Ops = h.CPU+a.CPU, h.Events+a.Outcome.Events, h.Ops+a.Outcome.Ops
		if concerns(a, []string{string(bug)}) {
			h.Reached++
		}
		if all := a.Outcome.Findings(); len(all) > 0 {
			f = hunt.Seen(t.Scenario, t.Plan, a.Outcome, hunt.Telling(all))
			h.Found, h.Rule, h.Scenario, h.By = true, f.Finding.Rule, t.Scenario.Name, t.By
		}
		return h.Found || h.CPU >= b.Budget
	})
	if err == nil && h.Found {
		err = b.control(f)
	}
	return h, f, err
}

// FalseAlarmError says that a plan fails without the bug: then it is no finding about the bug.
type FalseAlarmError struct {
	Plan    *scenarios.Plan
	Finding outcome.Finding
}

func (e *FalseAlarmError) Error() string {
	return fmt.Sprintf("a plan of scenario %s fails without any bug: %s", e.Plan.Scenario, e.Finding.Message)
}

// control runs the plan without the switch.
func (b *Bench) control(f hunt.Found) error {
	p := *f.Plan
	p.Bugs = nil
	out, err := b.Pool.Run(trial.New(p.Scenario, trial.Source{Plan: p.JSON()}, 0))
	if err != nil {
		return err
	}
	if all := out.Findings(); len(all) > 0 {
		return &FalseAlarmError{&p, all[0]}
	}
	return nil
}
