package campaign

import (
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign/internal/dispatch"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Many servers use ZooKeeper only when something fails. A second run that has nothing but delays of their requests is then one
// more run without faults. So each root has one such run, which counts the requests, and a second run is left out if none of
// its delays would meet one. The counts depend neither on the workers nor on the shard.

// requestKind is a set of requests that a delay can wait for.
type requestKind struct {
	selector string // as in fault.Clause.Request
	from     clock.Span
}

// requestKinds are those that are counted in a run whose usual duration is given. Each takes in the narrower selectors.
type requestKinds struct{ unguarded, watch, late, all requestKind }

func kindsOfRequests(usual clock.Span) requestKinds {
	return requestKinds{
		unguarded: requestKind{selector: caveats.Unguarded(caveats.Numbered(1))},
		watch:     requestKind{selector: caveats.AnyWatch},
		late:      requestKind{from: usual / 4},
	}
}

// awaitedBy returns the narrowest kind that has a request whenever the delay meets one.
func (k requestKinds) awaitedBy(c fault.Clause) requestKind {
	switch {
	case strings.HasPrefix(c.Request, caveats.Unguarded("")):
		return k.unguarded
	case strings.HasPrefix(c.Request, caveats.AnyWatch), c.Request == caveats.LateWatch:
		return k.watch
	case c.At >= k.late.from:
		return k.late
	}
	return k.all
}

// idleRuns is a Runner whose answers name no second run in which nothing would happen. It is safe for concurrent use.
type idleRuns struct {
	Runner
	scenarios []*scenarios.Scenario

	mu     sync.Mutex
	absent map[dispatch.Startup]func() []requestKind // each makes its run once
}

// withoutIdleRuns returns the runner of a hunt's seeds. For a single seed, counting would cost as much as it can save.
func (c *Config) withoutIdleRuns() Runner {
	if c.singleRun() {
		return c.Pool
	}
	return newIdleRuns(c.Pool, c.Scenarios)
}

func newIdleRuns(r Runner, all []*scenarios.Scenario) *idleRuns {
	return &idleRuns{Runner: r, scenarios: all, absent: map[dispatch.Startup]func() []requestKind{}}
}

func (r *idleRuns) Ask(q worker.Request) (worker.Answer, error) {
	a, err := r.Runner.Ask(q)
	if err != nil || a.SecondPlan == nil || a.Outcome.Setup != nil || a.Outcome.Verdict == outcome.Unknown {
		return a, err
	}
	i := slices.IndexFunc(r.scenarios, func(s *scenarios.Scenario) bool { return s.Name == q.Scenario })
	if i >= 0 && r.scenarios[i].System != nil && r.isIdle(r.scenarios[i], a.SecondPlan) {
		a.SecondPlan = nil
	}
	return a, nil
}

func (r *idleRuns) isIdle(s *scenarios.Scenario, plan []byte) bool {
	isOtherFault := func(c fault.Clause) bool { return c.Kind != fault.Hold && c.Kind != fault.QuietEnd }
	p, err := scenarios.ParsePlan(plan)
	if err != nil || !p.AimsAtZooKeeper || p.Root == nil || len(p.Lasting) > 0 || slices.ContainsFunc(p.Faults, isOtherFault) {
		return false
	}
	kinds, key := kindsOfRequests(clock.Span(s.Duration)), dispatch.Startup{Scenario: s.Name, Root: p.Root.Noise}
	r.mu.Lock()
	if r.absent[key] == nil {
		r.absent[key] = sync.OnceValue(func() []requestKind { return r.findAbsent(s, p, kinds) })
	}
	find := r.absent[key]
	r.mu.Unlock()
	absent := find()
	return !slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return !slices.Contains(absent, kinds.awaitedBy(c)) })
}

// findAbsent returns the kinds of which a run without faults has no request. It has the start-up of a plan, and nothing else of it.
// That run is vacuous, since no fault fires. With any other verdict it returns none, and the hunt's own runs then report why.
func (r *idleRuns) findAbsent(s *scenarios.Scenario, like *scenarios.Plan, kinds requestKinds) (absent []requestKind) {
	p := s.Draw(0)
	p.Root, p.FromReady, p.AimsAtZooKeeper, p.Session = like.Root, like.FromReady, true, like.Session
	p.Knobs.ContainerCheck = like.Knobs.ContainerCheck
	p.Duration, p.Faults, p.Lasting = clock.Span(s.Duration), nil, nil
	counted := []requestKind{kinds.unguarded, kinds.watch, kinds.late, kinds.all}
	for _, k := range counted {
		p.Faults = append(p.Faults, fault.Clause{
			Kind: fault.Hold, Who: fault.It(), On: fault.OnRacing, Request: k.selector, At: k.from, Nth: math.MaxInt32, For: p.Session,
		})
	}
	a, err := r.Runner.Ask(worker.Request{Scenario: s.Name, Plan: p.Compact()})
	if err != nil || a.Outcome.Verdict != outcome.Vacuous || a.Outcome.EndedBy != nil || len(a.Outcome.Faults) != len(counted) {
		return nil
	}
	for i, k := range counted {
		if a.Outcome.Faults[i].Seen == 0 {
			absent = append(absent, k)
		}
	}
	return absent
}
