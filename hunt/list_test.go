package hunt

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

func bugOf(seed uint64, rule string, needs need) scriptedBug {
	return scriptedBug{Seed: seed, Rule: rule, Class: outcome.Bug, Needs: needs}
}

func rulesOf(t *testing.T, p played) (rules []string) {
	require.NoError(t, p.err)
	for _, f := range p.found {
		assert.Positive(t, f.Reproduced, "each entry has a plan that replays")
		rules = append(rules, f.Finding.Rule)
	}
	return rules
}

func TestAHuntFinishesItsStrongSeedsAndListsTheWorstBugFirst(t *testing.T) {
	const laterStrong, short = defaults.StrongSeedEvery, defaults.FirstStrongSeeds + 1
	hang := bugOf(3, programs.Stuck, anyFault)
	s := script{Kind: "in Go", Strong: true, Seeds: 20, Bugs: []scriptedBug{
		bugOf(1, programs.GoroutineLeak, anyFault),
		{Seed: 2, Rule: "ME-belief", Class: outcome.Limitation, Needs: anyFault},
		hang, bugOf(3, programs.LockGranted, anyFault),
		bugOf(short, "item-once", anyFault),
		bugOf(laterStrong, "item-processed", anyFault),
	}}
	for s.Workers = 1; s.Workers <= 2; s.Workers++ {
		p := s.play("", 0)
		require.Equal(t, []string{"item-processed", programs.LockGranted, programs.GoroutineLeak, "ME-belief"}, rulesOf(t, p))
		assert.Contains(t, fmt.Sprint(p.found[1].Notes), hang.finding().Signature)
		assert.Len(t, p.found[1].Symptoms, 1)
		assert.Empty(t, p.found[0].Symptoms)
		assert.Equal(t, []uint64{1, 2, 3, 4, 5, 6, 7, 8, laterStrong}, p.seeds)
		assert.Equal(t, 4, p.Findings)
	}

	s.KeepGoing = true
	assert.Contains(t, rulesOf(t, s.play("", 0)), "item-once")
	s.KeepGoing, s.FirstOnly = false, true
	assert.Less(t, len(s.play("", 0).seeds), defaults.FirstStrongSeeds)
}

func TestAFrequentBugHidesNoOtherOfItsSeed(t *testing.T) {
	s := script{Kind: "in Go", Strong: true, Seeds: 8, Workers: 1}
	for seed := range s.Seeds {
		s.Bugs = append(s.Bugs, bugOf(seed+1, "item-once", anyFault), bugOf(seed+1, "one-holder", longOutage))
	}
	hasSeen := func(p played) bool {
		return slices.ContainsFunc(p.seen, func(f Found) bool { return f.Finding.Rule == "one-holder" })
	}
	assert.True(t, hasSeen(s.play("", 0)))
	s.FirstOnly = true
	assert.False(t, hasSeen(s.play("", 0)))
}

func TestTwoBugsThatNeedNoFaultStayApart(t *testing.T) {
	s := script{Kind: "in Go", Strong: true, Seeds: 2, Workers: 1}
	s.Bugs = []scriptedBug{bugOf(1, programs.Stuck, noFault), bugOf(1, "item-once", noFault)}
	assert.Equal(t, []string{"item-once", programs.Stuck}, rulesOf(t, s.play("", 0)))
}

func TestFindingsWithoutLinesAreOneBugIfTheyNeedTheSameFaults(t *testing.T) {
	loss := func(signature string, kinds ...fault.Kind) Found {
		f := Found{Scenario: scenarios.Servers(), Outcome: &outcome.Outcome{}, Plan: &scenarios.Plan{}}
		f.Finding, f.Original, f.Reproduced = outcome.Finding{Rule: "SET-lost", Class: outcome.Bug, Signature: signature}, f.Plan, 1
		for _, kind := range kinds {
			f.Plan.Faults = append(f.Plan.Faults, fault.Clause{Kind: kind})
		}
		return f
	}
	unsynced := loss("a server lost power", fault.PowerLoss)
	assert.True(t, isSameBug(unsynced, loss("a server stopped", fault.Kill, fault.PowerLoss), false))
	assert.False(t, isSameBug(unsynced, loss("a server stopped", fault.Kill), false))
}

func TestAStallWhoseShrunkPlanCrashesIsThatCrash(t *testing.T) {
	crash := outcome.Finding{Rule: string(history.Crashed), Class: outcome.Bug, Signature: "process-crash: KeyError"}
	stalled := outcome.Finding{Rule: "U7-orphan-node", Class: outcome.Bug, Signature: "U7-orphan-node: a node stays"}
	found := func(own outcome.Finding, others ...outcome.Finding) Found {
		f := Found{Scenario: scenarios.Servers(), Plan: &scenarios.Plan{Faults: []fault.Clause{{Kind: fault.Expire}}}}
		f.Outcome = &outcome.Outcome{Checks: []outcome.Check{{Findings: append(others, own)}}}
		f.Finding, f.Original, f.Reproduced = own, f.Plan, 1
		return f
	}
	assert.True(t, isSameBug(found(crash), found(stalled, crash), false))
	assert.False(t, isSameBug(found(crash), found(stalled), false))
	assert.False(t, isSameBug(found(crash), found(stalled, crash), true), "another run has shown the stall alone")
}
