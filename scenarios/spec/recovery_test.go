package spec_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// countPlans returns how many plans have two faults, or one, that match.
func countPlans(plans []*scenarios.Plan, match func(a, b fault.Clause) bool) (n int) {
	for _, p := range plans {
		if slices.ContainsFunc(p.Faults, func(a fault.Clause) bool {
			return slices.ContainsFunc(p.Faults, func(b fault.Clause) bool { return match(a, b) })
		}) {
			n++
		}
	}
	return n
}

func TestPlansOftenHitARecovery(t *testing.T) {
	plans := plansOf(t, twoRoles)
	assert.Greater(t, countPlans(plans, func(c, _ fault.Clause) bool { return c.Of == fault.NewLeader() }), 12)
	assert.Greater(t, countPlans(plans, func(c, _ fault.Clause) bool { return c.Of == fault.Restarted() }), 6)
	assert.Greater(t, countPlans(plans, func(slow, dark fault.Clause) bool {
		return slow.Kind == fault.SlowDisk && slow.Who == fault.Follower() && dark.Kind == fault.PowerLoss && dark.At == slow.At+slow.For
	}), 1)
	for _, p := range plansOf(t, twoRoles+"faults: {max: 0}") {
		assert.Empty(t, p.Faults)
	}
}

func TestPlansLetAFormerLeaderReturnToAnElection(t *testing.T) {
	plans := plansOf(t, twoRoles)
	assert.Greater(t, countPlans(plans, func(deposed, successor fault.Clause) bool {
		return deposed.Who == fault.LeaderAndClients() && successor.Of == fault.NewLeader() && successor.On == fault.OnUnsynced &&
			successor.At == deposed.At && successor.For > deposed.For
	}), 3)
}

func TestPlansRestartServersBeforeARetry(t *testing.T) {
	assert.Greater(t, countPlans(plansOf(t, twoRoles), func(cut, crash fault.Clause) bool {
		return cut.Kind == fault.Cut && cut.On == fault.OnReplying && crash.Who == fault.Servers() && crash.At == cut.At+cut.For
	}), 6)
}

func TestAnOptInOnlyAddsFaults(t *testing.T) {
	plain, more := plansOf(t, twoRoles), plansOf(t, twoRoles+"with: [server-clocks, disk-errors, disk-damage]")
	for seed := range plain {
		assert.Subset(t, more[seed].Faults, plain[seed].Faults, "seed %d", seed)
	}
	assert.Greater(t, countPlans(more, func(isolated, clock fault.Clause) bool {
		return isolated.Who == fault.LeaderAndClients() && clock.Who == fault.Leader() && clock.Shift < 0 && isolated.At < clock.At && clock.At < isolated.At+isolated.For
	}), 4)
	assert.Greater(t, countPlans(more, func(failure, dark fault.Clause) bool {
		return failure.Kind == fault.FailSync && dark.Kind == fault.PowerLoss && dark.Who == failure.Who && failure.At <= dark.At && dark.At <= failure.At+failure.For
	}), 4)
}

func TestPlansTakeTheRivalsOfAReturningServerAway(t *testing.T) {
	assert.Greater(t, countPlans(plansOf(t, twoRoles), func(deposed, rival fault.Clause) bool {
		returns := deposed.At + deposed.For
		return deposed.Who == fault.LeaderAndClients() && rival.Who == fault.Follower() && time.Duration(returns-rival.At) == 2*time.Millisecond
	}), 3)
}

func TestPlansCrashAServerAfterARename(t *testing.T) {
	afterRename := func(c, _ fault.Clause) bool { return c.On == fault.OnRenamed }
	assert.Greater(t, countPlans(plansOf(t, twoRoles), afterRename), 6)
	assert.Zero(t, countPlans(plansOf(t, strings.Replace(twoRoles, "disk: true, ", "", 1)), afterRename))
}

func TestOnePlanInFourCrashesOnlyADependency(t *testing.T) {
	plans := plansOf(t, twoRoles+"    depends_on: [db]")
	for block := range slices.Chunk(plans[1:57], 4) {
		i := slices.IndexFunc(block, func(p *scenarios.Plan) bool {
			return slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Pattern == "one-role-crashes" })
		})
		require.NotEqual(t, -1, i, "from seed %s", block[0].Seed)
		crashed := map[fault.Who]bool{}
		for _, c := range block[i].Faults {
			if c.Who == fault.It() {
				c.Who = c.Of
			}
			if slices.Contains([]fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss}, c.Kind) && c.Who != fault.Client(c.Who.Index) {
				crashed[c.Who] = true
			}
		}
		assert.Equal(t, map[fault.Who]bool{fault.Server(1): true, fault.Server(2): true, fault.Server(3): true}, crashed, "seed %s", block[i].Seed)
	}
}
