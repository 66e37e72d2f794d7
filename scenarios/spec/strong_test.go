package spec_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const twoWorkers = `"roles": [{"name": "worker", "count": 2, "command": "sleep 100"}]`

func workers(t *testing.T, fields string, entries ...settings.Entry) *scenarios.Scenario {
	s, _, err := spec.ReadWith([]byte(`{"name": "workers", `+fields+`}`), settings.Request{Entries: entries})
	require.NoError(t, err)
	return s
}

func entry(source settings.Source, name, value string) settings.Entry {
	return settings.Entry{Name: name, Value: value, Source: source, Spelling: name}
}

// seedsWith returns those of the first 40 seeds whose first run has such a fault.
func seedsWith(s *scenarios.Scenario, matches func(fault.Clause) bool) (seeds []uint64) {
	for seed := uint64(1); seed <= 40; seed++ {
		if slices.ContainsFunc(s.Draw(seed).Faults, matches) {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

func killsClient(c fault.Clause) bool  { return c.Pattern == "kills" }
func pausesClient(c fault.Clause) bool { return c.Pattern == "pauses" }
func killsServer(c fault.Clause) bool  { return c.Kind == fault.Kill && !c.NeedsOwnClient() }

func TestAStrongSeedHasAllModesAndAShortOneNone(t *testing.T) {
	byDefault, thorough := workers(t, twoWorkers), workers(t, twoWorkers, entry(settings.Flag, "thorough", "true"))
	asked := workers(t, twoWorkers, entry(settings.Flag, "with", "thorough,kills,pauses"))
	short := workers(t, twoWorkers, entry(settings.Flag, "without", "thorough,kills,pauses"))
	for seed := uint64(1); seed <= 40; seed++ {
		like := short
		if scenarios.IsStrong(byDefault, seed) {
			like = asked
		}
		assert.Equal(t, like.Draw(seed).Faults, byDefault.Draw(seed).Faults, seed)
		assert.Equal(t, asked.Draw(seed), thorough.Draw(seed), seed)
		assert.True(t, scenarios.IsStrong(thorough, seed))
		assert.False(t, scenarios.IsStrong(short, seed))
	}
	assert.NotEmpty(t, seedsWith(byDefault, killsClient))
	assert.Empty(t, seedsWith(short, killsClient))
}

func TestTheFirstSeedsAreStrongAndEachLaterRangeHasBothKinds(t *testing.T) {
	s := workers(t, twoWorkers)
	for first := uint64(1); first < 500; first++ {
		assert.True(t, first > 8 || scenarios.IsStrong(s, first))
		kinds := map[bool]bool{}
		for seed := first; seed < first+20; seed++ {
			kinds[scenarios.IsStrong(s, seed)] = true
		}
		assert.Len(t, kinds, 2, first)
	}
}

func TestWithoutAModeLeavesTheOthersAndTheServers(t *testing.T) {
	s := workers(t, twoWorkers, entry(settings.Flag, "without", "kills"))
	assert.Empty(t, seedsWith(s, killsClient))
	assert.NotEmpty(t, seedsWith(s, pausesClient))
	assert.NotEmpty(t, seedsWith(s, killsServer))
	assert.Empty(t, seedsWith(workers(t, twoWorkers, entry(settings.Flag, "without", "pauses")), pausesClient))
}

func TestWhatIsWrittenForOneTestDecidesAMode(t *testing.T) {
	const asks, omits = `"with": ["kills"], ` + twoWorkers, `"without": ["kills"], ` + twoWorkers
	assert.NotEmpty(t, seedsWith(workers(t, asks, entry(settings.Variable, "without", "kills")), killsClient))
	assert.Empty(t, seedsWith(workers(t, asks, entry(settings.Flag, "without", "kills")), killsClient))
	assert.Empty(t, seedsWith(workers(t, omits, entry(settings.Variable, "with", "kills")), killsClient))
	assert.NotEmpty(t, seedsWith(workers(t, omits, entry(settings.Flag, "with", "kills")), killsClient))
}

func TestSomeTestsKeepTheirFaults(t *testing.T) {
	for _, fields := range []string{
		`"roles": [{"name": "job", "finish": true, "command": "sleep 1"}]`,
		`"faults": {"kinds": ["reset"]}, ` + twoWorkers,
		`"scenario": 1, "like": "servers"`,
	} {
		assert.False(t, scenarios.HasStrongSeeds(workers(t, fields)), fields)
	}
}

func TestTheSeedsOfAPullRequestTrySeveralStartups(t *testing.T) {
	startups := func(s *scenarios.Scenario) int {
		seen := map[uint64]bool{}
		for seed := uint64(1); seed <= 20; seed++ {
			seen[s.Draw(seed).Root.Noise] = true
		}
		return len(seen)
	}
	const calm = `"faults": {"max": 0}, ` + twoWorkers
	assert.Equal(t, 5, startups(workers(t, calm)))
	assert.Equal(t, 1, startups(workers(t, calm, entry(settings.Flag, "without", "thorough"))))
}
