package search

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Reached is how often a guest server came to one kind of crash point, before the faults were over.
type Reached struct {
	Server int
	Event  string // such as fault.OnDiskCall
	Count  int
}

// SweepProgress is how much the strategy crashes has covered of a scenario. A sweep repeats one run with a crash at each
// of its points, and a point has several crashes that differ in what the disk keeps.
type SweepProgress struct {
	Scenario string `json:"scenario"`
	Finished int    `json:"finished"` // sweeps
	// The rest is about the latest sweep.
	Points      int `json:"points"`
	PointsTried int `json:"points_tried"`
	Crashes     int `json:"crashes"`
	CrashesRun  int `json:"crashes_run"`
}

func (p SweepProgress) String() string {
	latest := fmt.Sprintf("%d of %d crash points, and %d of %d crashes with their disk images", p.PointsTried, p.Points, p.CrashesRun, p.Crashes)
	switch {
	case p.Finished == 0 && p.Points == 0:
		return "incomplete: the hunt ended before its first crash"
	case p.Finished == 0:
		return "incomplete: " + latest
	case p.Points == 0:
		return "empty: the run reached no crash point"
	case p.CrashesRun < p.Crashes:
		return fmt.Sprintf("%d complete; of the next, %s", p.Finished, latest)
	}
	return fmt.Sprintf("%d complete, the last with %s", p.Finished, latest)
}

const (
	// maxSyncPoints bounds the synchronization points of one server in a sweep. There are far more of them than disk
	// calls and network writes, which they would crowd out.
	maxSyncPoints = 200
	// images is how many disk images a sweep tries at a point.
	images = 4
	// A server's first disk calls create its files. Unlike later ones they do not repeat, so they get more images.
	firstCalls, firstImages = 16, 32
)

// sweep is a run that is repeated with a crash at each of its points.
type sweep struct {
	plan     *scenarios.Plan
	points   []sweepPoint
	left     []sweepCrash
	progress SweepProgress
}

// sweepPoint is a fault without its kind and length.
type sweepPoint struct {
	fault.Clause
	images int
}

// sweptKinds returns the crashes of a sweep. A scenario that draws no faults by itself gets only the mildest that it allows.
func sweptKinds(s *scenarios.Scenario) []fault.Kind {
	kinds := among(s.Faults.Kinds, fault.Kill, fault.PowerLoss)
	switch {
	case s.Faults.ClientsOnly:
		return nil
	case s.Faults.Max == 0 && len(kinds) > 0:
		return kinds[:1]
	}
	return kinds
}

// crash returns the fault at the point. It has no kind if the scenario allows no crash.
func (p sweepPoint) crash(s *scenarios.Scenario, image int, key rng.Key) fault.Clause {
	c := p.Clause
	c.Pattern, c.For = Crashes, millis(key.Of("for"), 20, 3000)
	switch kinds := sweptKinds(s); {
	case c.On == fault.OnSyncPoint:
		c.Kind, c.Stage = fault.Stall, fault.Goroutine
	case len(kinds) > 0 && !c.Waits() && image == 0:
		c.Kind = rng.Pick(key.Of("kind"), kinds...)
	case len(kinds) > 0:
		c.Kind = kinds[len(kinds)-1] // a power loss can leave whatever a kill leaves
	}
	return c
}

// allowedIn reports whether the fault at the point passes the gate unchanged. A sweep must not count another as covered.
func (p sweepPoint) allowedIn(t Try) bool {
	c, plan := p.crash(t.Scenario, 0, rng.New(0)), *t.Plan
	plan.Faults = []fault.Clause{c}
	t.Scenario.Restrict(&plan)
	return slices.Contains(plan.Faults, c)
}

type sweepCrash struct{ point, image int }

// newSweep follows the sweep before, which may be nil.
func newSweep(t Try, s Seen, before *sweep) *sweep {
	w := &sweep{plan: t.Plan, points: slices.Concat(timedPoints(s.Points, s.Ready, t.Plan.Duration), guestPoints(s.Reached))}
	w.points = slices.DeleteFunc(w.points, func(p sweepPoint) bool { return !p.allowedIn(t) })
	for i := range w.points {
		if !slices.Contains(sweptKinds(t.Scenario), fault.PowerLoss) {
			w.points[i].images = 1
		}
	}
	// Each pass visits all points, in an order whose every prefix is spread evenly over the run.
	for pass := range images {
		for n := range uint64(len(w.points)) {
			i := int(spread(n, uint64(len(w.points))))
			for image := pass; image < w.points[i].images; image += images {
				w.left = append(w.left, sweepCrash{i, image})
			}
		}
	}
	w.progress = SweepProgress{Scenario: t.Scenario.Name, Points: len(w.points), Crashes: len(w.left)}
	if before != nil {
		w.progress.Finished = before.progress.Finished
	}
	if w.done() {
		w.progress.Finished++
	}
	return w
}

// timedPoints are those of built-in servers.
func timedPoints(points []Point, ready, duration clock.Span) (all []sweepPoint) {
	for _, p := range points {
		if at := p.At - ready; 0 <= at && at < duration {
			all = append(all, sweepPoint{fault.Clause{Who: fault.Server(p.Server), At: at}, images})
		}
	}
	return all
}

func guestPoints(reached []Reached) (all []sweepPoint) {
	for _, r := range reached {
		n := r.Count
		if r.Event == fault.OnSyncPoint {
			n = min(n, maxSyncPoints)
		}
		hasDisk := slices.ContainsFunc(reached, func(x Reached) bool { return x.Server == r.Server && x.Event == fault.OnDiskCall })
		for i := range n {
			p := sweepPoint{fault.Clause{Who: fault.It(), On: r.Event, Of: fault.Server(r.Server), Nth: 1 + i*r.Count/n}, images}
			if r.Event == fault.OnSyncPoint || !hasDisk {
				p.images = 1
			} else if r.Event == fault.OnDiskCall && i < firstCalls {
				p.images = firstImages
			}
			all = append(all, p)
		}
	}
	return all
}

// done reports whether no crash is left, so that another run is due.
func (w *sweep) done() bool { return w == nil || len(w.left) == 0 }

// crash returns the run with its next crash, or nil.
func (w *sweep) crash(s *scenarios.Scenario, key rng.Key) *scenarios.Plan {
	if w.done() {
		return nil
	}
	next := w.left[0]
	w.left = w.left[1:]
	if w.progress.CrashesRun++; next.image == 0 {
		w.progress.PointsTried++
	}
	if w.done() {
		w.progress.Finished++
	}
	c := w.points[next.point].crash(s, next.image, key)
	p := *w.plan
	p.Faults, p.DiskImage = inOrder(append([]fault.Clause{c}, p.Faults...)), next.image
	p.Knobs.UnorderedAppends = p.GuestServers && s.HasRealProcesses() // a sweep samples all crash states that the scenario allows
	return &p
}

// sweeper is the strategy crashes. Until the points of a run are known, it runs the plans of seeds.
type sweeper struct {
	deck
	corpus *corpus
}

// newSweeper refuses scenarios that all rule out crashes. Those of tier A only lack them in this build, and get an empty sweep.
func newSweeper(d deck) (Strategy, error) {
	mayCrash := func(s *scenarios.Scenario) bool { return len(sweptKinds(s)) > 0 || !s.Exact() }
	if len(d.scenarios) > 0 && !slices.ContainsFunc(d.scenarios, mayCrash) {
		return nil, fmt.Errorf("the strategy %s needs the fault kill or powerloss, and %s allows neither for its servers",
			Crashes, d.scenarios[0].Name)
	}
	return sweeper{d, newCorpus()}, nil
}

// Next implements Strategy. The first sweep of guest servers has no other fault, so that it reaches every point of
// their ordinary work. Later ones also reach those of recovery.
func (w sweeper) Next(n uint64) Try {
	s := w.scenarios[n%uint64(len(w.scenarios))]
	t, ok := w.corpus.make(w.deck, Crashes, s, w.key.Int(n))
	if !ok {
		t = Try{Scenario: s, Plan: w.swarm(s, w.first+n), By: Crashes, Sweep: w.corpus.swept[s.Name].done()}
	}
	if n < uint64(len(w.scenarios)) && t.Plan.GuestServers {
		t.Plan.Faults, t.Plan.Seed = []fault.Clause{}, by(Crashes, t.Plan.Seed)
	}
	t.Progress = &SweepProgress{Scenario: s.Name}
	if latest := w.corpus.swept[s.Name]; latest != nil {
		*t.Progress = latest.progress
	}
	return t
}

// Learn implements Strategy.
func (w sweeper) Learn(t Try, s Seen) { w.corpus.learn(t, s) }

// spread returns the i-th of n places, in the order of a golden section. The step has no divisor in common with n.
func spread(i, n uint64) uint64 {
	step := uint64(float64(n)*0.6180339887) | 1
	for divisor(step, n) != 1 {
		step++
	}
	return i * step % n
}

func divisor(a, b uint64) uint64 {
	for b > 0 {
		a, b = b, a%b
	}
	return a
}
