package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Try is a run that a strategy asks for.
type Try struct {
	Scenario *scenarios.Scenario
	Plan     *scenarios.Plan
	Sweep    bool   // its events are wanted: they are where others are to crash
	By       string // who asks
	// Progress is set by the strategy crashes: what its sweeps of the scenario have covered once this try has run.
	Progress *SweepProgress
	from     *entry // what it was made of
}

// Seen is what a strategy is told of a run.
type Seen struct {
	Events uint64
	Ops    int        // of clients, which were judged
	Ready  clock.Span // the instant from which the times of the plan count; those of States and Points count from the start
	States []coverage.State
	Marks  map[string]int
	Points []Point // if the try asked for them
	// Reached takes the place of Points for guest servers, whose steps no trace shows.
	Reached []Reached
	// Code has a small number for each feature of code coverage that the run reached; it is empty without instrumentation.
	Code []uint32
}

// cost is what the run has taken, in thousands of events, not in time: those are the same on every machine. To
// judge an operation takes about as long as ten events do.
func (s Seen) cost() float64 { return (float64(s.Events) + float64(10*s.Ops)) / 1000 }

// Point is something that a server has just done, or heard.
type Point struct {
	Server int
	At     clock.Span
}

// Strategy says what to run. It is asked for one try after the other, and told of each in the same order, some
// tries later.
type Strategy interface {
	Next(n uint64) Try
	Learn(t Try, s Seen)
}

// Names lists the strategies, the default one first.
func Names() []string {
	return []string{Portfolio, Swarm, Uniform, Priorities, Dense, Aftershocks, Crashes, Branches, Guided}
}

// The strategies.
const (
	Portfolio   = "portfolio"   // all of the others but uniform, each as much as it pays
	Swarm       = "swarm"       // plans as they are drawn: each leaves out most kinds of faults
	Uniform     = "uniform"     // as many faults, each of any kind
	Priorities  = "priorities"  // besides, some links and stages stay behind the others, as threads do under PCT
	Dense       = "dense"       // besides, many short faults, and operations that come in crowds
	Aftershocks = "aftershocks" // crash after crash, each at a step of the recovery from the one before
	Crashes     = "crashes"     // one run again and again, with a crash at each of its disk operations and messages
	Branches    = "branches"    // runs go on otherwise from where one came to a state that was new
	Guided      = "guided"      // plans that came to something new, with a few changes
)

// New returns a strategy for some scenarios: one of the names, or several with commas between them, which
// then take turns as a portfolio does. Seed is the first of the seeds that plans are drawn from.
func New(name string, all []*scenarios.Scenario, seed uint64) (Strategy, error) {
	d := deck{all, seed, rng.New(seed).Of("search")}
	if ways := strings.Split(name, ","); len(ways) > 1 {
		return newMixture(d, ways)
	}
	if draw := d.anew(name); draw != nil {
		return fresh{d, name, draw}, nil
	}
	switch name {
	case Portfolio:
		return newPortfolio(d, []string{Swarm, Priorities, Dense, Aftershocks, Crashes, Branches, Guided}), nil
	case Crashes:
		return newSweeper(d)
	case Branches, Guided:
		return newLearner(d, name), nil
	}
	return nil, fmt.Errorf("no strategy is called %q; there are %s", name, strings.Join(Names(), ", "))
}

// newMixture is a portfolio of some ways, each of which is there once.
func newMixture(d deck, ways []string) (Strategy, error) {
	for i, way := range ways {
		if _, err := New(way, nil, d.first); err != nil { // only the name: the others stand in for one that does not fit
			return nil, err
		}
		if way == Portfolio || slices.Contains(ways[:i], way) {
			return nil, fmt.Errorf("%s cannot be combined with others, or is named twice", way)
		}
	}
	return newPortfolio(d, ways), nil
}

// fresh draws each plan anew, from each scenario by turns, and learns nothing.
type fresh struct {
	deck
	name string
	draw func(s *scenarios.Scenario, seed uint64) *scenarios.Plan
}

func (f fresh) Next(n uint64) Try {
	s := f.scenarios[n%uint64(len(f.scenarios))]
	return Try{Scenario: s, Plan: f.draw(s, f.first+n/uint64(len(f.scenarios))), By: f.name}
}

func (fresh) Learn(Try, Seen) {}

// learner is one of the strategies that begin with what was found, alone.
type learner struct {
	deck
	corpus *corpus
	name   string
}

func newLearner(d deck, name string) *learner { return &learner{d, newCorpus(), name} }

// Next draws a plan anew every fourth time: there must be something to begin with.
func (l *learner) Next(n uint64) Try {
	s := l.scenarios[n%uint64(len(l.scenarios))]
	if n/uint64(len(l.scenarios))%4 > 0 {
		if t, ok := l.corpus.make(l.deck, l.name, s, l.key.Int(n)); ok {
			return t
		}
	}
	return Try{Scenario: s, Plan: l.swarm(s, l.first+n), By: l.name}
}

func (l *learner) Learn(t Try, s Seen) { l.corpus.learn(t, s) }

// choose picks one, each as likely as its weight.
func choose(key rng.Key, weights []float64) int {
	sum := 0.0
	for _, w := range weights {
		sum += w
	}
	at := float64(key.Below(1<<52)) / (1 << 52) * sum
	for i, w := range weights {
		if at -= w; at < 0 {
			return i
		}
	}
	return len(weights) - 1
}

// index finds a scenario among those of the deck.
func (d deck) index(s *scenarios.Scenario) int { return slices.Index(d.scenarios, s) }
