package search

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func some() []*scenarios.Scenario {
	return []*scenarios.Scenario{scenarios.Servers(), library.Handovers(), scenarios.Wire()}
}

// pretend is an outcome that hangs on the plan alone.
func pretend(t Try) Seen {
	s := Seen{Events: 1000 + uint64(len(t.Plan.Faults)), Marks: map[string]int{"m": len(t.Plan.Faults)}}
	for _, c := range t.Plan.Faults {
		s.States = append(s.States, coverage.State{ID: uint64(len(c.Kind)) + uint64(c.Who.Index), At: c.At})
	}
	for i := 0; t.Sweep && i < 100; i++ {
		s.Points = append(s.Points, Point{1 + i%3, t.Plan.Duration / 2})
	}
	return s
}

// hunt runs a strategy as a campaign does: it learns some tries late.
func hunt(t *testing.T, name string, tries uint64) (all []Try) {
	t.Helper()
	s, err := New(name, some(), 7)
	require.NoError(t, err)
	for n := range tries {
		if n >= 16 {
			s.Learn(all[n-16], pretend(all[n-16]))
		}
		all = append(all, s.Next(n))
	}
	return all
}

// Every strategy asks for plans that can be run, of all scenarios, and for the same ones again if the
// outcomes are the same.
func TestStrategiesAskForTheSameAgain(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	for _, name := range Names() {
		t.Run(name, func(t *testing.T) {
			all, again := hunt(t, name, 120), hunt(t, name, 120)
			of, different := map[string]int{}, map[string]bool{}
			for n, x := range all {
				require.NoError(t, x.Plan.Validate())
				require.NoError(t, x.Scenario.Admit(x.Plan))
				require.Equal(t, string(x.Plan.JSON()), string(again[n].Plan.JSON()), n)
				of[x.Scenario.Name]++
				different[string(x.Plan.JSON())] = true
			}
			require.Len(t, of, 3)
			require.Greater(t, len(different), 80, "it goes on to other plans")
		})
	}
	for name, says := range map[string]string{
		"luck":            `no strategy is called "luck"; there are portfolio, swarm, uniform, priorities, dense, aftershocks, crashes, branches, guided`,
		"swarm,luck":      `no strategy is called "luck"; there are portfolio, swarm, uniform, priorities, dense, aftershocks, crashes, branches, guided`,
		"swarm,swarm":     "swarm cannot be combined with others, or is named twice",
		"swarm,portfolio": "portfolio cannot be combined with others, or is named twice",
	} {
		_, err := New(name, some(), 1)
		require.EqualError(t, err, says)
	}
}

// What strategies are compared with has as many faults, and as many of each kind.
func TestUniformHasTheRatesOfSwarm(t *testing.T) {
	slowtest.Mark(t)
	rates := func(name string) (n int, kinds map[fault.Kind]int) {
		kinds = map[fault.Kind]int{}
		for _, x := range hunt(t, name, 900) {
			n += len(x.Plan.Faults)
			for _, c := range x.Plan.Faults {
				kinds[c.Kind]++
			}
		}
		return n, kinds
	}
	many, swarm := rates(Swarm)
	same, uniform := rates(Uniform)
	require.Equal(t, many, same)
	for kind, n := range swarm {
		require.InEpsilon(t, n, uniform[kind], 0.5, kind)
	}
}

// The members of a portfolio all have their turns, and those most that have found most bugs.
func TestAPortfolioUsesAllItsStrategies(t *testing.T) {
	by := map[string]int{}
	for _, x := range hunt(t, Portfolio, 400) {
		by[x.By]++
	}
	for _, name := range []string{Swarm, Priorities, Dense, Aftershocks, Crashes, Branches, Guided} {
		require.Greater(t, by[name], 5, fmt.Sprint(by))
	}
	require.IsDecreasing(t, []int{by[Dense], by[Swarm], by[Priorities], by[Guided]})
	require.Len(t, worth, len(Names())-1, "who has no worth has no turn")
}

// Several names are a portfolio of these alone, and a plan says who made it of which seed.
func TestAPortfolioOfSome(t *testing.T) {
	by := map[string]int{}
	for _, x := range hunt(t, "uniform,guided", 300) {
		by[x.By]++
		if x.By != Swarm {
			require.Regexp(t, `^[0-9]+\+`+x.By+"$", x.Plan.Seed)
		}
	}
	require.Greater(t, by[Uniform], 50, fmt.Sprint(by))
	require.Greater(t, by[Guided], 30, fmt.Sprint(by))
	require.Zero(t, by[Crashes]+by[Branches])
}

// A sweep comes to each point once, and is spread over the run from its beginning.
func TestASweepLeavesNoPointOut(t *testing.T) {
	for _, n := range []uint64{1, 2, 7, 100, 1234} {
		seen := map[uint64]bool{}
		for i := range n {
			seen[spread(i, n)] = true
		}
		require.Len(t, seen, int(n))
	}
	tenths := map[uint64]bool{}
	for i := range uint64(15) {
		tenths[spread(i, 1000)/100] = true
	}
	require.Len(t, tenths, 10)
}

// A run that was made before finds nothing new.
func TestAPortfolioDrawsNoPlanTwice(t *testing.T) {
	drawn := map[string]bool{}
	for _, x := range hunt(t, "swarm,priorities", 200) {
		require.False(t, drawn[x.Scenario.Name+x.Plan.Seed], x.Plan.Seed)
		drawn[x.Scenario.Name+x.Plan.Seed] = true
	}
}

// Priorities hold links and stages back in a run, and add nothing to a scenario that need not bear it.
func TestPrioritiesTakeEffect(t *testing.T) {
	s, mattered := library.Handovers(), map[string]int{}
	s.Faults.Kinds = []fault.Kind{fault.SlowLink, fault.Stall}
	for seed := range uint64(5) {
		p, drawn := deck{}.priorities(s, seed), s.Draw(seed).Faults
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		require.Empty(t, out.Findings())
		for i, f := range out.Faults {
			if !slices.Contains(drawn, p.Faults[i]) {
				mattered[f.Kind] += min(f.Mattered, 1)
			}
		}
	}
	require.Greater(t, mattered["slowlink"], 10)
	require.Greater(t, mattered["stall"], 2)

	require.Empty(t, deck{}.priorities(s.WithoutFaults(), 1).Faults)
	s.Faults.Kinds = []fault.Kind{fault.Kill}
	require.Equal(t, s.Draw(1).Faults, deck{}.priorities(s, 1).Faults)
}

// struck runs a plan, which must pass, and counts the faults that mattered.
func struck(t *testing.T, s *scenarios.Scenario, p *scenarios.Plan) (log *history.Log, mattered int) {
	t.Helper()
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	require.Equal(t, outcome.Pass, out.Verdict, out.Findings())
	for _, f := range out.Faults {
		mattered += min(f.Mattered, 1)
	}
	return out.History, mattered
}

// Dense plans do much more to a run than those of the same seeds.
func TestDenseFaultsTakeEffect(t *testing.T) {
	slowtest.Mark(t)
	s, dense, drawn := scenarios.Servers(), 0, 0
	for seed := range uint64(5) {
		_, n := struck(t, s, deck{}.dense(s, seed))
		_, m := struck(t, s, s.Draw(seed))
		dense, drawn = dense+n, drawn+m
	}
	require.Greater(t, dense, 5*drawn)
	for seed := range uint64(4) {
		p, calm := deck{}.dense(s.WithoutFaults(), seed), s.WithoutFaults().Draw(seed)
		require.Empty(t, p.Faults)
		require.Equal(t, calm.Ops, p.Ops)
	}
}

// A crowd has the operations that there were, in their order, at few instants.
func TestACrowdKeepsTheOrderOfOperations(t *testing.T) {
	for seed := range uint64(8) {
		drawn, p := scenarios.Wire().Draw(seed), scenarios.Wire().Draw(seed)
		crowd(p, rng.New(seed))
		require.Len(t, p.Ops, len(drawn.Ops))
		for i, op := range p.Ops {
			require.LessOrEqual(t, op.At, drawn.Ops[i].At)
			require.Less(t, time.Duration(op.At)%(500*time.Millisecond), 40*time.Millisecond)
			if i > 0 && drawn.Ops[i-1].At <= drawn.Ops[i].At {
				require.LessOrEqual(t, p.Ops[i-1].At, op.At)
			}
		}
	}
	p := &scenarios.Plan{Duration: 20e9, Ops: []workloads.Op{{At: 23456e6}}}
	crowd(p, rng.New(1))
	require.EqualValues(t, 23456e6, p.Ops[0].At, "who looks when all is over does not come earlier")
}

// interrupted counts the servers that ended between accepting an epoch and serving in it.
func interrupted(log *history.Log) (n int) {
	recovering := map[int]bool{}
	for _, f := range log.Facts {
		switch f.Kind {
		case history.Promised:
			recovering[f.Server] = true
		case history.Stopped:
			if recovering[f.Server] {
				n++
			}
			fallthrough
		case history.Synced, history.Established:
			recovering[f.Server] = false
		}
	}
	return n
}

// Aftershocks meet recoveries, which faults at drawn times hardly ever do.
func TestAftershocksStrikeWhileServersRecover(t *testing.T) {
	slowtest.Mark(t)
	s, shaken, drawn := scenarios.Servers(), 0, 0
	for seed := range uint64(5) {
		log, _ := struck(t, s, deck{}.aftershocks(s, seed))
		calm, _ := struck(t, s, s.Draw(seed))
		shaken, drawn = shaken+interrupted(log), drawn+interrupted(calm)
	}
	require.Greater(t, shaken, 10)
	require.LessOrEqual(t, drawn, 1)

	s.Faults.Kinds = []fault.Kind{fault.Isolate}
	require.Equal(t, s.Draw(1).Faults, deck{}.aftershocks(s, 1).Faults, "where nobody may crash there are none")
}

// Scenarios admit what the strategies make of them, also one without operations, with one server, or of a moment.
func TestPlansThatAreDrawnAnewAreAdmitted(t *testing.T) {
	bare := scenarios.Servers()
	bare.Ops, bare.Faults.Stages, bare.Faults.Kinds = nil, nil, []fault.Kind{fault.Kill, fault.Pause}
	short := scenarios.Guests("short", 1, 1, 200*time.Millisecond, 600*time.Millisecond, func(*guest.Process, []workloads.Op) {})
	for _, s := range append(library.Phases(), bare, short, scenarios.Ensemble("one", 1, 0), library.ServersCore()) {
		for seed := range uint64(6) {
			for _, p := range []*scenarios.Plan{deck{}.dense(s, seed), deck{}.aftershocks(s, seed)} {
				require.NoError(t, p.Validate(), "%s, %s", s.Name, p.Seed)
				require.NoError(t, s.Admit(p), "%s, %s", s.Name, p.Seed)
			}
		}
	}
}

func TestASweepTriesEveryImageAtEveryPointBeforeTheNextBegins(t *testing.T) {
	byImage, last := map[int]int{}, SweepProgress{}
	for _, x := range hunt(t, Crashes, 1500) {
		if x.Plan.Seed == "7+crashes" && x.Scenario.Name == "servers" {
			byImage[x.Plan.DiskImage]++
			last = *x.Progress
		}
	}
	require.Equal(t, map[int]int{0: 100, 1: 100, 2: 100, 3: 100}, byImage)
	require.Equal(t, SweepProgress{Scenario: "servers", Finished: 1, Points: 100, PointsTried: 100, Crashes: 400, CrashesRun: 400}, last)
}

func idleCluster(servers int) *scenarios.Scenario {
	idle := func(*guest.Process) {}
	service := &scenarios.Service{Name: "idle", Roles: []scenarios.Role{{Name: "server", Count: servers, Run: idle}}}
	s := scenarios.Cluster(service, 5*time.Second, 40*time.Second, scenarios.Role{Name: "client", Count: 2, Run: idle})
	s.Faults.Kinds, s.ExactWorkers = []fault.Kind{fault.Kill, fault.PowerLoss}, true
	return s
}

func TestASweepOfGuestsTriesImagesOnlyWhereTheyDiffer(t *testing.T) {
	s := idleCluster(2)
	reached := []Reached{{1, fault.OnDiskCall, 20}, {1, fault.OnNetWrite, 5}, {1, fault.OnSyncPoint, 1000}, {2, fault.OnNetWrite, 7}}
	w := newSweep(Try{Scenario: s, Plan: s.Draw(1)}, Seen{Reached: reached}, nil)
	require.Equal(t, 16*32+4*4+5*4+200+7, w.progress.Crashes)
	require.False(t, w.crash(s, 0).Knobs.UnorderedAppends, "it is for real processes, and others get a note about it")
	require.Equal(t, "incomplete: 1 of 232 crash points, and 1 of 755 crashes with their disk images", w.progress.String())
}

func TestEveryStrategyKeepsToTheLimitOfIncarnations(t *testing.T) {
	for _, servers := range []int{3, 9} {
		for _, name := range Names() {
			s, kills := idleCluster(servers), 0
			strategy, err := New(name, []*scenarios.Scenario{s}, 1)
			require.NoError(t, err)
			for n := range uint64(40) {
				x := strategy.Next(n)
				strategy.Learn(x, pretend(x))
				isHarmless := func(c fault.Clause) bool { return c.Kind != fault.Kill && c.Kind != fault.PowerLoss }
				crashes := len(slices.DeleteFunc(slices.Clone(x.Plan.Faults), isHarmless))
				require.LessOrEqual(t, servers*(9+crashes)+3, guest.MaxLives, name)
				require.NoError(t, s.Admit(x.Plan), name)
				kills += crashes
			}
			require.Greater(t, kills, 30, name)
		}
	}
}

// Who has left a kind of fault out of a scenario gets no finding that needs it.
func TestAPortfolioKeepsToTheMenu(t *testing.T) {
	for _, kind := range []fault.Kind{fault.Isolate, fault.Kill, fault.PowerLoss} {
		s, swept := scenarios.Servers(), false
		s.Faults.Kinds = []fault.Kind{kind}
		strategy, err := New(Portfolio, []*scenarios.Scenario{s}, 1)
		require.NoError(t, err)
		for n := range uint64(150) {
			x := strategy.Next(n)
			strategy.Learn(x, pretend(x))
			swept = swept || x.By == Crashes
			for _, c := range x.Plan.Faults {
				require.Equal(t, kind, c.Kind, x.By)
			}
		}
		require.Equal(t, kind != fault.Isolate, swept, kind)
	}
}
