package patterns

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// testSystem returns clients of ZooKeeper, or a cluster that meets the needs of all its default patterns.
func testSystem(name string, cluster bool) *System {
	m := fault.Menu{
		Servers: 5, Clients: 3, Guests: true, Max: 6, From: time.Second, Until: 8 * time.Second, Session: time.Second,
		Kinds: append([]fault.Kind{fault.Isolate, fault.Cut, fault.Reset, fault.Pause, fault.SlowDisk}, CrashKinds...),
	}
	s := &System{Name: name, Servers: 5, Clients: 3, Usual: 10 * time.Second, GuestClients: true, UnknownTimeouts: true, Defaults: true, UsesZooKeeper: !cluster}
	if cluster {
		m.Events, m.Points = []string{fault.OnEstablished, fault.OnUnsynced}, []string{fault.OnNetWrite, fault.OnDiskCall}
		s.Serves, s.GuestServers = true, true
		s.Roles = []Role{{Servers: []int{1, 2, 3}}, {Servers: []int{4, 5}}}
		for _, name := range []string{"backup", "switchover"} {
			s.Actions = append(s.Actions, Action{name, fault.Kind("action." + name), []fault.Who{fault.Leader()}})
		}
	}
	s.Menu, s.PlanMenu = m, m
	return s
}

func withRequests(s *System) *System {
	key := rng.New(1)
	s.Thorough, s.PausesClients = true, true
	s.SetStory(slices.Concat(Pauses(s.Menu)(key), Kills(s.Menu, true)(key), Clocks(s.Menu, true)(key)))
	if s.Serves {
		s.Menu.Kinds = slices.Concat(s.Menu.Kinds, optInKinds)
		s.PlanMenu = s.Menu
	} else {
		s.SetStory(slices.Concat(s.Story, Moves(s.Menu)(key), DataLoss(s.Menu)(key)))
	}
	return s
}

// allFaults returns those of all runs of a seed. Late runs aim at a load that ends after second 12.
func allFaults(s *System, seed uint64) []fault.Clause {
	all := s.Draw(seed).Faults
	for _, p := range OwnRuns() {
		aimed := *s
		if p.Alone.After != nil || p.Alone.ByFirstRun {
			aimed.Seen = &Observation{Classes: []caveats.Summary{{Writes: true, LastWrite: clock.Span(s.Usual * 5 / 4)}}}
			aimed.Seen.LongestLimit = clock.Span(s.Usual)
		}
		if aimed.Due(seed, p.Name) {
			all = append(all, aimed.DrawAlone(seed, p.Name).Faults...)
		}
	}
	return all
}

func TestRowsAreWellFormed(t *testing.T) {
	var names []string
	for p := range rows {
		assert.Regexp(t, `^[a-z]+(-[a-z]+)*$`, p.Name)
		assert.NotContains(t, names, p.Name)
		assert.NotEmpty(t, p.Summary, p.Name)
		assert.True(t, 0 < p.Share.Turns && p.Share.Turns <= p.Share.Seeds, p.Name)
		names = append(names, p.Name)
	}
}

// Without that need, a pattern would change the plans of the built-in scenarios, and ignore a test's own fault set.
func TestPatternsForZooKeeperNeedTheDefaultKinds(t *testing.T) {
	i := slices.IndexFunc(table, func(s section) bool { return s.name == "zookeeper" })
	for _, p := range table[i].rows {
		assert.True(t, slices.ContainsFunc(p.Needs, func(n Need) bool { return n.Text == needsDefaults.Text }), "%s lacks needsDefaults", p.Name)
	}
}

func TestTurnsAreConsecutiveAndNeverFarApart(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seeds := rapid.Uint64Range(1, 12).Draw(t, "seeds")
		share := Share{rapid.Uint64Range(1, seeds).Draw(t, "turns"), seeds}
		key, block := rng.New(rapid.Uint64().Draw(t, "key")), rapid.Uint64Max(1<<50).Draw(t, "block")
		next, waited := block*share.Turns, uint64(0)
		for i := range 10 * seeds {
			turn, due := share.at(key, block*seeds+i)
			require.Equal(t, next, turn)
			waited++
			if due {
				next, waited = next+1, 0
			}
			require.LessOrEqual(t, waited, 2*(seeds-share.Turns))
		}
		require.Equal(t, (block+10)*share.Turns, next)
	})
}

func TestAPatternSharesTheSeedsThatAnotherLeaves(t *testing.T) {
	s, next := testSystem("db", true), uint64(0)
	for seed := uint64(1); seed <= 300; seed++ {
		if turn, due := s.turn(oneEpisode, seed); due {
			_, stormy := s.turn(storm, seed)
			require.False(t, stormy, "seed %d", seed)
			require.Equal(t, next, turn)
			next++
		}
	}
	assert.EqualValues(t, 100, next)
}

func TestEachPatternComesEarlyWithValidFaults(t *testing.T) {
	for i := range uint64(20) {
		s := withRequests(testSystem(fmt.Sprint("system-", i), i%2 == 0))
		var faults []fault.Clause
		for seed := range uint64(64) {
			faults = append(faults, allFaults(s, 1000*i+seed)...)
		}
		for _, c := range faults {
			require.NoError(t, c.Validate(), c.Pattern)
			require.NotEmpty(t, c.Pattern, c)
		}
		for p := range rows {
			draws := p != custom && (p.Alone == nil || !p.Alone.Faultless)
			assert.Equal(t, draws && p.appliesTo(s), slices.ContainsFunc(faults, p.drew), "%s in %s", p.Name, s.Name)
		}
	}
}

func yieldsTo(p, other *Pattern) bool { return p != nil && (p == other || yieldsTo(p.Unless, other)) }

func TestPatternsMeetUnlessOneYields(t *testing.T) {
	for _, cluster := range []bool{false, true} {
		s, met := withRequests(testSystem("db", cluster)), map[[2]*Pattern]bool{}
		for seed := range uint64(1000) {
			var earlier []*Pattern
			for p := range rows {
				if _, due := s.turn(p, seed); due {
					for _, q := range earlier {
						met[[2]*Pattern{p, q}], met[[2]*Pattern{q, p}] = true, true
					}
					earlier = append(earlier, p)
				}
			}
		}
		for p := range rows {
			for q := range rows {
				if p.Alone != nil || q.Alone != nil { // they share no run
					continue
				}
				want := p.appliesTo(s) && q.appliesTo(s) && !yieldsTo(p, q) && !yieldsTo(q, p)
				assert.Equal(t, want, met[[2]*Pattern{p, q}], "%s and %s", p.Name, q.Name)
			}
		}
	}
}

func TestRequestsOnlyAddFaults(t *testing.T) {
	for _, cluster := range []bool{false, true} {
		plain, more := testSystem("db", cluster), withRequests(testSystem("db", cluster))
		for seed := range uint64(200) {
			require.Subset(t, more.Draw(seed).Faults, plain.Draw(seed).Faults, "seed %d", seed)
		}
	}
}

func TestCustomFaultsAreInEveryPlan(t *testing.T) {
	s, own := testSystem("db", true), fault.Clause{Kind: fault.Restart, Who: fault.Servers()}
	s.SetStory(Named(blackout.Name, []fault.Clause{own})) // as if it came from a saved plan
	for seed := range uint64(30) {
		require.Contains(t, s.Draw(seed).Faults, own)
	}
}

func TestEachActionGetsEachOpeningInTurn(t *testing.T) {
	type combination struct {
		action, outage fault.Kind
		interrupted    bool
	}
	s, seen := testSystem("db", true), map[combination]bool{}
	for seed := uint64(301); seed <= 348; seed++ {
		faults := s.Draw(seed).Faults
		i := slices.IndexFunc(faults, actionInOutage.drew)
		if i < 0 {
			continue
		}
		outage, action := faults[i], faults[i+1]
		for _, other := range faults[:i] {
			assert.GreaterOrEqual(t, other.At, outage.At+outage.For)
		}
		assert.GreaterOrEqual(t, time.Duration(outage.For), 3*s.Menu.Session)
		assert.LessOrEqual(t, time.Duration(action.At-outage.At).Abs(), s.Menu.Session/4)
		seen[combination{action.Kind, outage.Kind, action.At < outage.At}] = true
	}
	assert.Len(t, seen, 10)
}
