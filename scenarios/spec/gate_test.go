package spec_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// gated has the servers 1 to 3 in db, and 4 in web.
const gated = `roles:
  - {name: db, server: true, count: 3, disk: true, command: sleep 9}
  - {name: web, server: true, command: sleep 9}
  - {name: app, count: 2, command: sleep 9}
`

// triesOf returns the plans of a strategy. No plan runs: each seems to reach a new state, and each crash point once.
func triesOf(strategy search.Strategy, n uint64) (all []*scenarios.Plan) {
	for i := range n {
		try := strategy.Next(i)
		seen := search.Seen{States: []coverage.State{{ID: i, At: try.Plan.Duration / 3}}, Code: []uint32{uint32(i)}}
		for server := 1; server <= try.Plan.Servers; server++ {
			for _, event := range []string{fault.OnNetWrite, fault.OnSyncPoint} {
				seen.Reached = append(seen.Reached, search.Reached{Server: server, Event: event, Count: 1})
			}
		}
		strategy.Learn(try, seen)
		all = append(all, try.Plan)
	}
	return all
}

// oneOf draws one of some lists, which are written with commas.
func oneOf(t *rapid.T, label string, lists ...string) []string {
	return strings.FieldsFunc(rapid.SampledFrom(lists).Draw(t, label), func(r rune) bool { return r == ',' })
}

func TestEveryStrategyObeysTheUser(outer *testing.T) {
	files := map[string]scenarios.Scenario{} // reading one costs more than all its tries
	read := func(listed, with, spared []string) *scenarios.Scenario {
		text := fmt.Sprintf("%swith: [%s]\nfaults:\n  spare: [%s]\n", gated, strings.Join(with, ","), strings.Join(spared, ","))
		if len(listed) > 0 {
			text += fmt.Sprintf("  kinds: [%s]\n", strings.Join(listed, ","))
		}
		if _, known := files[text]; !known {
			s, err := readYAML(outer, text)
			require.NoError(outer, err)
			files[text] = *s
		}
		s := files[text]
		return &s
	}
	rapid.Check(outer, func(t *rapid.T) {
		listed := oneOf(t, "listed", "", "kill", "isolate,reset", "powerloss,pause,slowlink,failsync")
		with := oneOf(t, "with", "", "pauses,kills,clocks,server-clocks,disk-errors")
		spared := oneOf(t, "spared", "", "web", "web,app")
		kinds := rapid.SampledFrom([]string{"powerloss", "stall", "pause", "reset", "dnsfail"})
		s, excluded := read(listed, with, spared), rapid.SliceOfN(kinds, 0, 3).Draw(t, "excluded")
		for _, kind := range excluded {
			s.Without(fault.Kind(kind))
		}
		name := rapid.SampledFrom(search.Names()).Draw(t, "strategy")
		strategy, err := search.New(name, []*scenarios.Scenario{s}, rapid.Uint64Max(1<<40).Draw(t, "seed"))
		if name == search.Crashes && !slices.Contains(s.Faults.Kinds, fault.Kill) && !slices.Contains(s.Faults.Kinds, fault.PowerLoss) {
			require.ErrorContains(t, err, "needs the fault kill or powerloss")
			return
		}
		require.NoError(t, err)
		for _, p := range triesOf(strategy, 12) {
			for _, c := range p.Faults {
				servers, clients := c.Who.Named()
				triggers, _ := c.Of.Named()
				requested := c.NeedsOwnClient() && slices.Contains(with, c.Pattern)
				require.NotEmpty(t, c.Pattern, c)
				require.NotContains(t, excluded, string(c.Kind), c)
				require.True(t, len(listed) == 0 || slices.Contains(listed, string(c.Kind)) || requested, c)
				require.False(t, slices.Contains(spared, "web") && slices.Contains(append(servers, triggers...), 4), c)
				require.False(t, slices.Contains(spared, "app") && len(clients) > 0, c)
			}
			again := *p
			s.Restrict(&again)
			require.Equal(t, p.Faults, again.Faults)
		}
	})
}

func TestARequestForClientsHitsThemAndNoServer(t *testing.T) {
	for name, rest := range map[string]string{"kills": "faults: {kinds: [isolate]}", "clocks": ""} {
		plans := plansOf(t, gated+"with: ["+name+"]\n"+rest)
		assert.Greater(t, countPlans(plans, func(c, _ fault.Clause) bool { return c.Pattern == name }), 50, name)
		assert.Zero(t, countPlans(plans, func(c, _ fault.Clause) bool { return c.Pattern == name && !c.NeedsOwnClient() }), name)
	}
}

func TestASweepCountsOnlyThePointsThatItMayHit(t *testing.T) {
	s, err := readYAML(t, gated+"faults: {kinds: [kill], spare: [web]}")
	require.NoError(t, err)
	strategy, err := search.New(search.Crashes, []*scenarios.Scenario{s}, 1)
	require.NoError(t, err)
	triesOf(strategy, 1)
	assert.Equal(t, 3, strategy.Next(1).Progress.Points)
}
