package catalogue

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// API returns the scenarios that use every method of every recipe, one for each family. They draw what the scenarios of
// Recipes do, with more verbs, parameters and checkers.
func API() []*scenarios.Scenario {
	family := func(name, what string, all ...usage) *scenarios.Scenario {
		var list []scenarios.Workload
		for _, u := range all {
			list = append(list, u.workload())
		}
		return scenarios.API("api-"+name, "every method of "+what+", with deadlines, cancellation, lost replies and expiring sessions", list...)
	}
	return []*scenarios.Scenario{
		family("locks", "the exclusive locks", exclusiveLocks()...),
		family("shared-locks", "the read-write lock, the semaphore, the multi-lock and the clock lease", sharedLocks()...),
		family("elections", "the elections and the master with workers", allElections()...),
		family("groups", "groups, discovery, the self-healing node and the partitioner", allGroups()...),
		family("caches", "the caches", allCaches()...),
		family("queues", "the queues", allQueues()...),
		family("values", "counters, values and the sequencer", allValues()...),
		family("configs", "the configurations and the rendezvous", allConfigs()...),
		family("barriers", "the barriers and two-phase commit", allBarriers()...),
	}
}

// usage is how an API scenario uses one recipe.
type usage struct {
	name    string
	parties int // see scenarios.Workload
	mix     drill.Mix
	// intruded, if set, is the only subdirectory in which the third party deletes nodes. The recipe takes the loss of its
	// other nodes for the end of its session.
	intruded client.Path
	// longWait, if set, is the time limit of early calls in some plans. The recipe has code that only such a wait reaches.
	longWait time.Duration
	// in returns the program and the recipe's own checkers for a plan.
	in           func(p *scenarios.Plan) (*workloads.Program, []checkers.Checker)
	availability func(p *scenarios.Plan) judge.Availability // nil: no call waits for another client
	// exclusive recipes need a client that reports the loss of its session in time.
	exclusive bool
	// keepsNodes is set if the program has nodes until the end, or none at all.
	keepsNodes bool
	// partyOnly is set if exactly Party clients take part.
	partyOnly bool
	// setsOnce is set if the recipe changes each node at most once. Its nodes cannot have the version of an old node.
	setsOnce bool
	// atRoot is set if the recipe and its program also work in the root directory, and flat if they need their parent to exist.
	atRoot, flat bool
}

// always is usage.in for a program that does not depend on the plan.
func always(p *workloads.Program, all ...checkers.Checker) func(*scenarios.Plan) (*workloads.Program, []checkers.Checker) {
	return func(*scenarios.Plan) (*workloads.Program, []checkers.Checker) { return p, all }
}

// waits is usage.availability for a recipe whose waits do not depend on the plan.
func waits(blocked func(*judge.Waits, *history.Op) held.Times, delay time.Duration) func(*scenarios.Plan) judge.Availability {
	return func(*scenarios.Plan) judge.Availability { return judge.Availability{Blocked: blocked, Delay: delay} }
}

// mostUsers is how many clients use a recipe at most. The next one is the third party.
const mostUsers = 4

func (u usage) workload() scenarios.Workload {
	return scenarios.Workload{Name: u.name, Parties: u.parties, Use: u.use, Draw: func(key rng.Key, p *scenarios.Plan) []workloads.Op {
		users := max(rng.Pick(key.Of("users"), 2, 3, 3, mostUsers), p.Party)
		if u.partyOnly {
			users = p.Party
		}
		mix := u.mix
		mix.Intruder = mix.Intruder && p.Clients > mostUsers
		if !u.flat {
			mix.Dirs = []client.Path{"/app/v1"} // containers that the recipe must create, and that are removed when empty
		}
		if u.atRoot {
			mix.Dirs = append(mix.Dirs, "/")
		}
		ops := mix.Draw(key, drill.Cast{Users: min(users, p.Clients), Intruder: mostUsers + 1, Over: time.Duration(p.Duration) * 4 / 5, Session: time.Duration(p.Session)})
		u.adapt(key, ops, p.Duration)
		return ops
	}}
}

// adapt applies intruded and longWait to the operations of a plan.
func (u usage) adapt(key rng.Key, ops []workloads.Op, duration clock.Span) {
	patient := u.longWait > 0 && key.Of("patient").Chance(1, 4)
	for i := range ops {
		switch op := &ops[i]; {
		case isIntrusion(*op):
			op.Path += u.intruded
		case patient && op.Client == 1 && op.At+clock.Span(u.longWait) < duration:
			op.Within = clock.Span(u.longWait)
		}
	}
}

func isIntrusion(op workloads.Op) bool { return op.Do == drill.Intrude }

func (u usage) use(s *scenarios.Scenario, p *scenarios.Plan) {
	program, own := u.in(p)
	var availability judge.Availability
	if u.availability != nil {
		availability = u.availability(p)
	}
	s.Program, s.Checkers = program, slices.Concat(s.Checkers, own, []checkers.Checker{judge.Calls(p.Bounds()), judge.Available(p.Bounds(), availability)})
	if u.mix.Intruder {
		s.Program = drill.Intruded(program)
	}
	if !u.keepsNodes {
		s.Checkers = append(s.Checkers, judge.Orphan())
	}
	if u.setsOnce {
		fix := s.Fix
		s.Fix = func(p *scenarios.Plan) {
			if p.Knobs.FirstVersion = 0; fix != nil {
				fix(p)
			}
		}
	}
	if u.exclusive {
		s.Policies = told()
	}
	undisturbed := !u.mix.Intruder || u.intruded != "" && !slices.ContainsFunc(p.Ops, isIntrusion)
	if model := models[u.name]; model != nil && u.parties == 0 && undisturbed {
		s.Model = model
	}
}
