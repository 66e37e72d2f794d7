package campaign

import (
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign/internal/aim"
	"github.com/zoobreak/zoobreak/scenarios/campaign/internal/dispatch"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Only a run shows whether real processes declare a leader, take locks or use their disks. So a run without faults
// counts the triggers, and the faults of plans are aimed by those counts. With guest servers each root has its own such run,
// which leaves the snapshot for the root's seeds, and has their leader. That run does not depend on the workers or the shard,
// and the plans that result are complete: a replay needs no counts.

// aimer aims the faults of plans. It is safe for concurrent use.
type aimer struct {
	pool   *worker.Pool
	byRoot bool // false for a strategy, whose plans have many roots
	fresh  bool // see worker.Request

	mu     sync.Mutex
	counts map[dispatch.Startup]func() aim.Counts // each makes its run once
}

func newAimer(pool *worker.Pool) *aimer {
	return &aimer{pool: pool, byRoot: true, counts: map[dispatch.Startup]func() aim.Counts{}}
}

// PlanOf returns the plan that a hunt runs for a seed of the scenario. For real processes that may take one run.
func PlanOf(pool *worker.Pool, s *scenarios.Scenario, seed scenarios.Seed) (*scenarios.Plan, error) {
	p, err := s.DrawSeed(seed)
	if err == nil {
		a := newAimer(pool)
		a.fresh = true // a single run uses no snapshot
		a.aim(s, p)
	}
	return p, err
}

// aim changes the faults of the plan whose target or trigger the scenario's programs do not have.
func (a *aimer) aim(s *scenarios.Scenario, p *scenarios.Plan) {
	if atStart := s.System != nil && s.System.StartupCrashes && !p.FromReady; atStart || !realProcesses(s) { // the counts leave the start out
		return
	}
	if p.AimsAtZooKeeper { // the counts are those of the user's servers
		return
	}
	w := aim.World{
		Servers: p.Servers, Clients: p.Clients, From: s.Faults.From, Until: s.Faults.Until, Timeout: s.Session,
		GuestServers: p.GuestServers, MayLead: hasLeaderPattern(s),
	}
	if w.DependsOnPrograms(p.Faults) {
		w.Counts = a.counterOf(s, p)()
	}
	p.Faults = w.Aim(p.Faults, p.Noise[0].Key)
	private.Of(s).Restrict(s, p)
}

// counterOf returns the function that gives the counts for a plan.
func (a *aimer) counterOf(s *scenarios.Scenario, p *scenarios.Plan) func() aim.Counts {
	key, ownRoot := dispatch.Startup{Scenario: s.Name}, a.byRoot && p.GuestServers && p.Root != nil
	if ownRoot {
		key.Root = p.Root.Noise
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.counts[key] == nil {
		counted := s.Draw(0)
		if ownRoot {
			counted.Root, counted.FromReady = p.Root, p.FromReady
		}
		a.counts[key] = sync.OnceValue(func() aim.Counts { return a.count(s, counted) })
	}
	return a.counts[key]
}

// count runs a plan with faults that wait for ever, and reads how often their triggers happened. It returns nil if
// that run does not reach its end: the hunt's own runs then report why.
func (a *aimer) count(s *scenarios.Scenario, p *scenarios.Plan) aim.Counts {
	p.Duration, p.Faults, p.Lasting = clock.Span(s.Duration), nil, nil
	triggers := aim.Triggers(p.Servers, p.GuestServers, len(s.Roles) > 0)
	for _, t := range triggers {
		c := fault.Clause{Kind: fault.Reset, Who: fault.It(), On: t.Event, Nth: math.MaxInt32}
		if t.Server > 0 { // what a server does only while it starts is over before the first fault
			c.Of, c.At = fault.Server(t.Server), clock.Span(s.Faults.From)
		}
		if t.Event == fault.OnSyncPoint {
			c.Kind, c.Stage, c.For = fault.Stall, fault.Goroutine, p.Session
		}
		p.Faults = append(p.Faults, c)
	}
	out, err := a.pool.Run(worker.Request{Scenario: s.Name, Plan: p.Compact(), Fresh: a.fresh})
	if err != nil || out.EndedBy != nil || len(out.Faults) != len(triggers) {
		return nil
	}
	counts := aim.Counts{}
	for i, t := range triggers {
		counts[t] = out.Faults[i].Seen
	}
	if out.Start.Leader > 0 { // it was elected before the counting began
		counts[aim.Trigger{Event: fault.OnEstablished}]++
	}
	return counts
}

// hasLeaderPattern reports whether the user has said how a server announces that it leads. It may do so only after a failover.
func hasLeaderPattern(s *scenarios.Scenario) bool {
	leads := func(p scenarios.Pattern) bool { return strings.HasPrefix(strings.TrimSpace(p.Declare), "leads") }
	return s.Service != nil && slices.ContainsFunc(s.Service.Roles, func(r scenarios.Role) bool {
		return r.Command != nil && slices.ContainsFunc(r.Command.Patterns, leads)
	})
}
