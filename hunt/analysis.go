package hunt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/causality"
	"github.com/zoobreak/zoobreak/scenarios"
)

// AnalysisFile is what Analyse found out, as a reports.Analysis.
const AnalysisFile = "analysis.json"

// How much Analyse runs.
const (
	repeats  = 20 // of the plan as it is, each in a process of its own
	jitters  = 40 // runs with other latencies, for each variant of the plan
	maxParts = 12 // that are left out, one at a time
	halvings = 8  // of the distance by which a fault is moved
)

// Subject is a finding to be analysed.
type Subject struct {
	Pool     *worker.Pool
	Scenario *scenarios.Scenario
	Around   *scenarios.Scenario // in which the mistake is not made; may be nil
	Plan     *scenarios.Plan
	Finding  reports.Finding

	mu   sync.Mutex
	runs int
	err  error
}

// Analyse finds out what the finding hangs on, by running variants of its plan.
func (s *Subject) Analyse() (*reports.Analysis, error) {
	a := &reports.Analysis{Alone: s.share(s.Plan, 0), Without: s.without(), Windows: []reports.Window{}, Cone: causality.ConeOf(s.Finding)}
	for i := range s.Plan.Faults {
		a.Windows = append(a.Windows, s.window(i))
	}
	if !trial.ProfileOf(s.Scenario).Guests && 2*a.Alone.Shown < a.Alone.Of {
		a.Turn = s.turn(a.Alone)
	}
	if s.Around != nil {
		p := *s.Plan
		p.Scenario = s.Around.Name
		a.Around = &reports.Around{Part: reports.Part{What: s.Around.Name, Share: s.share(&p, 0)}, Verdict: s.run(&p).Verdict}
	}
	var confirming, drawing error
	a.Fresh, confirming = s.fresh()
	a.Order, drawing = s.Order()
	a.Runs = s.runs + repeats
	return a, errors.Join(s.err, confirming, drawing)
}

// fresh repeats the plan in processes that have run nothing before. A hunt affords only one of those.
func (s *Subject) fresh() (reports.Share, error) {
	share := reports.Share{Of: repeats}
	for range repeats {
		out, err := s.outcome(s.Plan, true)
		if err != nil {
			return share, fmt.Errorf("confirming: %w", err)
		}
		if _, found := out.Find(s.Finding.Finding.Signature); found {
			share.Shown++
		}
	}
	return share, nil
}

// SaveAnalysis writes it into the directory of the finding.
func SaveAnalysis(dir string, a *reports.Analysis) error {
	if a.Order != nil {
		if err := ownfiles.WriteFile(filepath.Join(dir, reports.OrderPage), a.Order.Page); err != nil {
			return err
		}
	}
	return ownfiles.WriteFile(filepath.Join(dir, AnalysisFile), Encode(a))
}

// dropAnalysis removes what was found out about another run with the same signature, whose directory the finding takes over.
func (f *Found) dropAnalysis(dir string) error {
	var old reports.Record
	if readJSON(filepath.Join(dir, FindingFile), &old) != nil || old.Digest == f.Outcome.Digest {
		return nil
	}
	return errors.Join(os.RemoveAll(filepath.Join(dir, AnalysisFile)), os.RemoveAll(filepath.Join(dir, reports.OrderPage)))
}

// shows runs a plan and reports whether it shows the finding.
func (s *Subject) shows(p *scenarios.Plan) bool {
	_, found := s.run(p).Find(s.Finding.Finding.Signature)
	return found
}

func (s *Subject) outcome(p *scenarios.Plan, fresh bool) (*outcome.Outcome, error) {
	t := trial.Profile{Name: p.Scenario}.Trial(trial.Direct, p, 0)
	t.Fresh = fresh
	return runnerOf(context.Background(), s.Pool).Outcome(t)
}

// run returns what a plan comes to; nothing is found where that cannot be told.
func (s *Subject) run(p *scenarios.Plan) *outcome.Outcome {
	out, err := s.outcome(p, false)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.runs++
	if err != nil {
		s.err = fmt.Errorf("analysing: %w", err)
		return &outcome.Outcome{}
	}
	return out
}

// share runs a plan with other latencies from an instant on, again and again.
func (s *Subject) share(p *scenarios.Plan, from clock.Span) reports.Share {
	shown := make([]bool, jitters)
	var all sync.WaitGroup
	for i := range shown {
		all.Go(func() { shown[i] = s.shows(redrawn(p, from, uint64(i+1))) })
	}
	all.Wait()
	share := reports.Share{Of: jitters}
	for _, x := range shown {
		if x {
			share.Shown++
		}
	}
	return share
}

// redrawn returns the plan with the latencies of another key from an instant on.
func redrawn(p *scenarios.Plan, from clock.Span, key uint64) *scenarios.Plan {
	q := *p
	q.Noise = slices.DeleteFunc(slices.Clone(p.Noise), func(n scenarios.NoiseInterval) bool { return n.From >= from })
	q.Noise = append(q.Noise, scenarios.NoiseInterval{From: from, Key: key})
	return &q
}

// without leaves out each part of the plan.
func (s *Subject) without() (all []reports.Part) {
	for i, c := range s.Plan.Faults {
		q := *s.Plan
		q.Faults = slices.Delete(slices.Clone(q.Faults), i, i+1)
		all = append(all, reports.Part{What: "the fault " + c.Record().String(), Share: s.share(&q, 0)})
	}
	for i, op := range s.Plan.Ops {
		if len(all) >= maxParts {
			break
		}
		q := *s.Plan
		q.Ops = slices.Delete(slices.Clone(q.Ops), i, i+1)
		what := fmt.Sprintf("%s of %s at %v", op.Do, reports.ClientName(op.Client), op.At)
		all = append(all, reports.Part{What: what, Share: s.share(&q, 0)})
	}
	return all
}

// window moves a fault as far as the finding stays.
func (s *Subject) window(i int) reports.Window {
	c := s.Plan.Faults[i]
	moved := func(at, lasts clock.Span) bool {
		if at < 0 || at >= s.Plan.Duration || c.For > 0 && lasts <= 0 {
			return false
		}
		q := *s.Plan
		q.Faults = slices.Clone(q.Faults)
		q.Faults[i].At, q.Faults[i].For = at, lasts
		return s.shows(&q)
	}
	w := reports.Window{Fault: c.Record().String()}
	w.Earliest = c.At - furthest(c.At, func(d clock.Span) bool { return moved(c.At-d, c.For) })
	w.Latest = c.At + furthest(s.Plan.Duration-c.At, func(d clock.Span) bool { return moved(c.At+d, c.For) })
	if c.For > 0 {
		w.Shortest = c.For - furthest(c.For, func(d clock.Span) bool { return moved(c.At, c.For-d) })
	}
	return w
}

// furthest returns the greatest distance, in milliseconds and up to a limit, at which the finding is
// still there, if it is there at all shorter ones.
func furthest(limit clock.Span, holds func(clock.Span) bool) clock.Span {
	const unit = clock.Span(1_000_000)
	if limit >= unit && holds(limit/unit*unit) {
		return limit / unit * unit
	}
	good, bad := clock.Span(0), limit/unit
	for range halvings {
		if middle := (good + bad) / 2; middle == good {
			break
		} else if holds(middle * unit) {
			good = middle
		} else {
			bad = middle
		}
	}
	return good * unit
}

// turn searches the events of the run for the earliest behind which the finding is likely, whatever
// the latencies are from there on.
func (s *Subject) turn(alone reports.Share) *reports.Turn {
	events := reports.Events(s.Finding)
	good, bad, before, behind := 0, len(events)-1, alone, reports.Share{}
	for bad-good > 1 {
		middle := (good + bad) / 2
		share := s.share(s.Plan, clock.Span(events[middle].At)+1)
		if 2*share.Shown > share.Of {
			bad, behind = middle, share
		} else {
			good, before = middle, share
		}
	}
	if behind.Of == 0 || !behind.Above(before) {
		return nil // it is not likely before the end, or became so little by little
	}
	t := &reports.Turn{At: events[bad].At, Event: events[bad].Sentence(), Before: before, Behind: behind}
	if t.At == 0 {
		t.Event = "the run had only begun"
	}
	return t
}
