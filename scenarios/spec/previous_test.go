package spec_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const (
	upgradedWorkers = `"roles": [{"name": "worker", "count": 3, "command": "sleep 100", "previous": "sleep 99"}]`
	upgradedServers = `"zookeeper": 3, "roles": [{"name": "db", "server": true, "command": "sleep 100"},
		{"name": "web", "server": true, "count": 2, "depends_on": "zookeeper", "command": "sleep 100", "previous": {"env": {"OLD": 1}}}]`
)

// deploys returns the plans of a pattern among the first seeds, all of which must be valid and survive their text form.
func deploys(t *testing.T, s *scenarios.Scenario, pattern string, seeds uint64) (all []*scenarios.Plan) {
	for seed := uint64(1); seed <= seeds; seed++ {
		p := scenarios.DrawAlone(s, seed, pattern)
		if p == nil {
			continue
		}
		require.NoError(t, s.Admit(p), seed)
		for _, c := range p.Faults {
			parsed, err := fault.Parse(c.String())
			require.NoError(t, err)
			parsed.Pattern = c.Pattern
			require.Equal(t, c, parsed)
		}
		all = append(all, p)
	}
	return all
}

func TestTheFirstSeedsHaveEachKindOfDeploy(t *testing.T) {
	for _, file := range []string{upgradedWorkers, upgradedServers} {
		s := workers(t, file)
		var faults []fault.Clause
		plans := deploys(t, s, "upgrade", 8)
		require.Len(t, plans, 8)
		for i, p := range plans {
			assert.True(t, p.Previous && p.Has(fault.Upgrade))
			assert.False(t, s.Draw(uint64(i+1)).Previous, "the other runs have only the new version")
			faults = append(faults, p.Faults...)
		}
		for name, is := range map[string]func(fault.Clause) bool{
			"rollback":     func(c fault.Clause) bool { return c.Kind == fault.Rollback },
			"leader first": func(c fault.Clause) bool { return c.Order == fault.LeaderFirst },
			"leader last":  func(c fault.Clause) bool { return c.Order == fault.LeaderLast },
			"away":         func(c fault.Clause) bool { return c.Kind == fault.Kill && !c.Waits() },
			"lost reply":   func(c fault.Clause) bool { return c.Kind == fault.Reset && c.Of == fault.Upgraded() },
			"interrupted":  func(c fault.Clause) bool { return c.Kind == fault.Kill && c.Of == fault.Upgraded() },
		} {
			assert.True(t, slices.ContainsFunc(faults, is), name)
		}
		assert.Less(t, len(deploys(t, s, "upgrade", 100)), 33)
		assert.Less(t, len(deploys(t, s, "graceful", 8)), 8, "upgrades take the place of some")
	}
}

func TestWithoutLeavesOutDeploys(t *testing.T) {
	without := func(file, names string) *scenarios.Scenario {
		return workers(t, file, entry(settings.Flag, "without", names))
	}
	assert.Len(t, deploys(t, workers(t, twoWorkers), "graceful", 10), 8)
	assert.Empty(t, deploys(t, workers(t, twoWorkers), "upgrade", 10))
	for _, names := range []string{"graceful", "kills", "thorough,kills,pauses"} {
		assert.Empty(t, deploys(t, without(twoWorkers, names), "graceful", 10), names)
	}
	assert.NotEmpty(t, deploys(t, without(upgradedServers, "kills"), "graceful", 10), "servers keep their kills")
	assert.NotEmpty(t, deploys(t, without(upgradedWorkers, "thorough,kills,pauses"), "upgrade", 20), "the file asks for them")
	for _, p := range deploys(t, without(upgradedWorkers, "rollback"), "upgrade", 8) {
		assert.False(t, p.Has(fault.Rollback))
	}
}

func TestClientsOfATestOrThatCannotStartTwiceAreNotRestartedGracefully(t *testing.T) {
	s, _, err := spec.ReadWith([]byte(`{"name": "workers", `+twoWorkers+`}`), settings.Request{Has: settings.Framework | settings.OneProgram})
	require.NoError(t, err)
	assert.Empty(t, deploys(t, s, "graceful", 8))

	s, try := workers(t, twoWorkers), planner.Try{Run: planner.Run{Seed: 1, Pattern: "graceful"}}
	assert.True(t, scenarios.Outline(s, try).HasUnaskedKills)
	try.WithoutKills = true
	assert.False(t, scenarios.Outline(s, try).Exists)
}

func TestPreviousSaysWhatDiffersFromTheRole(t *testing.T) {
	s := workers(t, `"roles": [{"name": "w", "command": "sleep 1", "env": {"A": 1, "B": 2}, "previous": {"env": {"B": 3}}}]`)
	old := s.Roles[0].Command.Previous
	assert.Equal(t, []string{"sleep", "1"}, old.Args)
	assert.Equal(t, []string{"A=1", "B=3"}, old.Env)

	for fields, want := range map[string]string{
		`"previous": {}`:                        "it needs a command",
		`"previous": {"count": 2}`:              `"count" is not among its fields`,
		`"previous": {"image": "redis"}`:        "only if the role has an image too",
		`"previous": "no-such-program"`:         "no-such-program",
		`"previous": "sleep 2", "finish": true`: "must finish cannot be upgraded",
	} {
		_, _, err := spec.Read([]byte(`{"name": "x", "roles": [{"name": "w", "command": "sleep 1", ` + fields + `}]}`))
		assert.ErrorContains(t, err, "roles[0].previous", fields)
		assert.ErrorContains(t, err, want, fields)
	}
}
