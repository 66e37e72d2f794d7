package hunt

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// scriptedBug shows in the plans of one seed.
type scriptedBug struct {
	Seed  uint64
	Class outcome.Class
	Needs need
	Rule  string // empty for one that no checker has
}

type need string

const (
	anyFault   need = "any fault"
	noFault    need = "no fault" // as in an observing run
	longOutage need = "a further run's duration"
	luck       need = "no fault, and luck" // the first repetition of an observing run lacks it
)

func (b scriptedBug) finding() outcome.Finding {
	return outcome.Finding{Checker: "scripted", Rule: cmp.Or(b.Rule, "scripted"), Class: b.Class, Signature: fmt.Sprint("scripted: ", b)}
}

func (b scriptedBug) showsIn(p *scenarios.Plan) bool {
	shows := map[need]bool{anyFault: hasFaults(p), noFault: !hasFaults(p), luck: !hasFaults(p), longOutage: time.Duration(p.Duration) > scriptedDuration}
	return p.Seed == fmt.Sprint(b.Seed) && shows[b.Needs]
}

const scriptedDuration = 10 * time.Second

// scriptedKinds make the scenarios. None of their programs ever runs.
var scriptedKinds = map[string]func() *scenarios.Scenario{
	"built in": scenarios.Servers,
	"in Go":    scriptedGuests,
	"real processes": func() *scenarios.Scenario {
		s := scenarios.Guests("scripted", 3, 1, 4*time.Second, scriptedDuration, nil)
		s.Roles = []scenarios.Role{{Name: "client", Count: 1, Command: &scenarios.Command{Args: os.Args[:1]}}}
		return s
	},
	"a Go test": func() *scenarios.Scenario {
		return &scenarios.Scenario{Name: "scripted", Test: &scenarios.UserTest{}, Guest: func(*guest.Process, []workloads.Op) {}}
	},
}

func scriptedGuests() *scenarios.Scenario {
	s := scenarios.Guests("scripted", 3, 1, 4*time.Second, scriptedDuration, func(*guest.Process, []workloads.Op) {})
	s.Production = true
	return s
}

// script is a whole hunt, and the truth about its program.
type script struct {
	Kind      string
	Bugs      []scriptedBug
	Seeds     uint64
	Workers   int
	KeepGoing bool
	Canary    int
	Strategy  string
	Strong    bool // it has strong seeds
	FirstOnly bool
}

func drawScript(t *rapid.T) script {
	s := script{
		Kind: rapid.SampledFrom(slices.Sorted(maps.Keys(scriptedKinds))).Draw(t, "kind"), Seeds: rapid.Uint64Range(1, 3).Draw(t, "seeds"),
		Workers: rapid.IntRange(1, 2).Draw(t, "workers"), KeepGoing: rapid.Bool().Draw(t, "keep going"), Canary: rapid.IntRange(0, 1).Draw(t, "canary"),
	}
	if s.Kind != "a Go test" {
		s.Strategy = rapid.SampledFrom([]string{"", "", "", search.Swarm}).Draw(t, "strategy")
	}
	for range rapid.IntRange(0, 2).Draw(t, "bugs") {
		s.Bugs = append(s.Bugs, scriptedBug{
			Seed:  rapid.Uint64Range(1, s.Seeds).Draw(t, "seed"),
			Class: rapid.SampledFrom([]outcome.Class{outcome.Bug, outcome.Limitation}).Draw(t, "class"),
			Needs: rapid.SampledFrom([]need{anyFault, noFault, longOutage}).Draw(t, "needs"),
		})
	}
	return s
}

// mishap is what happens to a hunt during one of its runs.
type mishap string

const (
	canceled    mishap = "the context is canceled"
	interrupted mishap = "the workers are interrupted too"
	timedOut    mishap = "the context reaches its deadline"
	overdue     mishap = "the workers reach theirs too"
	lostWorker  mishap = "the worker is lost"
)

// scriptedWorkers answer by a script, without a process.
type scriptedWorkers struct {
	script
	truth  *scenarios.Scenario // as a worker knows it
	mishap mishap
	at     int // the number of the run that meets it, from 1; 0 for none
	ctx    *scriptedContext

	mu      sync.Mutex
	orders  []trial.Order
	stopped error
	// shown has the signatures of the seeds' runs that were complete before the mishap. With one worker a run is, once a trial
	// begins that is not its audit.
	shown, pending []string
}

func (w *scriptedWorkers) Size() int        { return w.Workers }
func (*scriptedWorkers) Abort()             {}
func (*scriptedWorkers) Aborted() bool      { return false }
func (*scriptedWorkers) Audits() bool       { return true }
func (*scriptedWorkers) Notices() io.Writer { return io.Discard }

func (w *scriptedWorkers) Carry(o trial.Order) (x trial.Result, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stopped != nil {
		return x, w.stopped
	}
	w.orders = append(w.orders, o)
	if isFollowUp := o.Purpose.Follow != trial.Audits && o.Purpose != trial.Draw; !isFollowUp && len(w.orders) <= w.at {
		w.shown, w.pending = append(w.shown, w.pending...), nil
	}
	x, err = w.answer(o)
	if len(w.orders) == w.at {
		x, err = w.suffer(o, x, err)
	} else if o.Purpose == trial.Search || o.Purpose == trial.Repeat {
		for _, f := range x.Outcome.Findings() {
			w.pending = append(w.pending, f.Signature)
		}
	}
	x.Sent, x.Reused = true, !o.Fresh && len(w.orders) > 1
	return x, err
}

func (w *scriptedWorkers) suffer(o trial.Order, x trial.Result, err error) (trial.Result, error) {
	switch w.mishap {
	case canceled:
		w.ctx.end(context.Canceled)
	case interrupted:
		w.ctx.end(context.Canceled)
		w.stopped = trial.ErrInterrupted
	case timedOut:
		w.ctx.end(context.DeadlineExceeded)
	case overdue:
		w.ctx.end(context.DeadlineExceeded)
		w.stopped = trial.ErrDeadline
	case lostWorker:
		crash := outcome.Finding{Checker: "worker", Rule: "worker-crashed", Class: outcome.Bug, Signature: "worker-crashed: killed"}
		out := &outcome.Outcome{Scenario: o.Of.Name, Verdict: outcome.Fail, Checks: []outcome.Check{{Name: "worker", Findings: []outcome.Finding{crash}}}}
		return trial.Result{Answer: trial.Answer{Outcome: out}, Lost: true}, nil
	}
	if w.stopped != nil {
		return trial.Result{}, w.stopped
	}
	return x, err
}

func (w *scriptedWorkers) answer(o trial.Order) (x trial.Result, err error) {
	var p *scenarios.Plan
	switch {
	case o.Try != nil:
		x.Outline = scenarios.Outline(w.truth, *o.Try)
		if x.Outline.Exists {
			p, err = o.Source.Draw(w.truth)
			x.Drawn = p.Compact()
		}
		return x, err
	case o.Plan != nil:
		err = json.Unmarshal(o.Plan, &p)
	default:
		p, err = w.truth.DrawSeed(o.Seed)
	}
	if err == nil {
		x.Outcome, x.Observed.Complete = w.outcomeOf(o, p), true
		x.Observed.Classes = []caveats.Summary{{Name: "getData:/a"}}
	}
	return x, err
}

func (w *scriptedWorkers) outcomeOf(o trial.Order, p *scenarios.Plan) *outcome.Outcome {
	check := outcome.Check{Name: "scripted", Examined: 1}
	isRepeat := func(o trial.Order) bool { return o.Purpose == trial.Repeat }
	isFirstRepeat := slices.IndexFunc(w.orders, isRepeat) == len(w.orders)-1
	exact := o.Of.Exact
	for _, b := range w.Bugs {
		exact = exact && b.Needs != luck
		if b.showsIn(p) && (b.Needs != luck || !isFirstRepeat) {
			check.Findings = append(check.Findings, b.finding())
		}
	}
	if len(p.Bugs) > 0 {
		check.Findings = append(check.Findings, outcome.Finding{Checker: "scripted", Rule: "planted", Class: outcome.Bug, Signature: "planted"})
	}
	check.Settle()
	out := &outcome.Outcome{Scenario: o.Of.Name, Seed: p.Seed, Exact: exact, Tier: o.Of.Tier, Events: 1000, Checks: []outcome.Check{check}}
	out.Digest = fmt.Sprint(crc32.ChecksumIEEE(o.Plan), o.Plan == nil)
	for _, c := range p.Faults {
		out.Faults = append(out.Faults, outcome.FaultCount{Kind: string(c.Kind), Armed: 1, Fired: 1, Mattered: 1})
	}
	if o.Keep.Has(trial.History) || o.Keep.Has(trial.HistoryOfFailure) && len(check.Findings) > 0 {
		out.History = &history.Log{End: &history.End{}}
	}
	out.Settle(0)
	return out
}

// scriptedContext ends when it is told to, for either reason.
type scriptedContext struct {
	context.Context
	end context.CancelCauseFunc
}

func (c *scriptedContext) Err() error { return context.Cause(c.Context) }

// played is what came of a script.
type played struct {
	Summary
	found, seen []Found
	seeds       []uint64 // that have a result
	listed      []string // the seeds that their outcomes name
	err         error
	workers     *scriptedWorkers
	byPurpose   map[string]int
}

func (s script) play(m mishap, at int) (p played) {
	ctx, end := context.WithCancelCause(context.Background())
	defer end(nil)
	hunted := scriptedKinds[s.Kind]()
	hunted.Settings.Facts |= settings.OwnTest.If(s.Strong)
	p.workers = &scriptedWorkers{script: s, truth: hunted, mishap: m, at: at, ctx: &scriptedContext{ctx, end}}
	if hunted.Test != nil {
		p.workers.truth = scriptedGuests()
	}
	c := Config{Scenarios: []*scenarios.Scenario{hunted}, From: 1, To: s.Seeds, KeepGoing: s.KeepGoing, Canary: s.Canary, Strategy: s.Strategy}
	c.Extra, c.Confirm, c.Shrink, c.FirstOnly = 2, 2, 3, s.FirstOnly
	c.Listen.Seen = func(f Found) { p.seen = append(p.seen, f) }
	c.Listen.Record = func(x Run) { p.seeds = append(p.seeds, x.Seed.Root) }
	c.Listen.Run = func(o *outcome.Outcome) { p.listed = append(p.listed, o.Seed) }
	runner := lab.New(p.workers).Runner(p.workers.ctx)
	p.Summary, p.found, p.err = newHunt(c, runner).run()
	p.byPurpose = runner.Activity().ByPurpose
	return p
}
