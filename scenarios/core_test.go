package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A quorum goes on, whoever of the others is lost, and however.
func TestAQuorumNeedsNobodyElse(t *testing.T) {
	t.Parallel()
	s := library.ServersCore()
	kinds, leaders := map[fault.Kind]int{}, 0
	for seed := uint64(1); seed <= howMany(200); seed++ {
		p := s.Draw(seed)
		out := mustRun(t, s, p, scenarios.Options{})
		require.Empty(t, out.Findings(), "seed %d", seed)
		c := checkOf(t, out, "core-liveness")
		require.Equal(t, outcome.Pass, c.Verdict, "seed %d: %s", seed, c.Reason)
		require.Positive(t, c.Threats["server broken to the end"], "seed %d", seed)
		for _, c := range p.Lasting {
			kinds[c.Kind]++
			if c.Who == fault.Leader() {
				leaders++
			}
		}
	}
	require.Len(t, kinds, 7)
	require.Greater(t, leaders, int(howMany(200)/4))
}

// Who waits for everybody is found where somebody never comes, and only there.
func TestWaitingForAllShowsWhereSomebodyNeverComes(t *testing.T) {
	s := library.ServersCore()
	p := stored(t, "bugs/waits-for-all.json")
	_, found := mustRun(t, s, p, scenarios.Options{}).Find("progress-of-quorum: no-leader")
	require.True(t, found)
	p.Scenario, p.Lasting = "servers-5", nil
	require.Empty(t, mustRun(t, scenarios.Ensemble("servers-5", 5, 0), p, scenarios.Options{}).Findings())
}

func TestLastingFaultsSpareAQuorum(t *testing.T) {
	for _, c := range []struct {
		lasting  []string
		sentence string
	}{
		{[]string{"at 0s for 1m0s kill server 1", "at 0s for 1m0s isolate leader"}, ""},
		{[]string{"at 0s for 1m0s kill server 1", "at 0s for 1m0s isolate leader", "at 0s for 1m0s pause server 2"}, "lasting: 3 faults may leave no quorum of 5 voters; at most 2 may last"},
		{[]string{"at 1s for 1m0s kill server 1"}, "lasting[0]: at 1s for 1m0s kill server 1: a lasting fault must begin at 0s, have no trigger, and target the leader or one server of the plan"},
		{[]string{"at 0s for 1m0s kill server 6"}, "lasting[0]: at 0s for 1m0s kill server 6: a lasting fault must begin at 0s, have no trigger, and target the leader or one server of the plan"},
		{[]string{"at 0s for 1m0s kill minority"}, "lasting[0]: at 0s for 1m0s kill minority: a lasting fault must begin at 0s, have no trigger, and target the leader or one server of the plan"},
	} {
		p := library.ServersCore().Draw(1)
		p.Lasting = nil
		for _, text := range c.lasting {
			clause, err := fault.Parse(text)
			require.NoError(t, err)
			p.Lasting = append(p.Lasting, clause)
		}
		if c.sentence == "" {
			require.NoError(t, p.Validate())
		} else {
			require.EqualError(t, p.Validate(), c.sentence)
		}
	}
}

// What lasts goes with what has not begun when a seed branches, and is shrunk as other faults are.
func TestLastingFaultsBranchAndShrink(t *testing.T) {
	s := library.ServersCore()
	p, err := s.DrawSeed(scenarios.Seed{Root: 1, Branches: []scenarios.Branch{{After: 100, Seed: 2}}})
	require.NoError(t, err)
	require.Equal(t, s.Draw(2).Lasting, p.Lasting)

	clause, err := fault.Parse("at 0s for 1m0s isolate leader")
	require.NoError(t, err)
	p.Lasting = []fault.Clause{{Kind: fault.Kill, Who: fault.Server(1), For: 1e9}, clause}
	require.Equal(t, len(p.Faults)+2, p.Size().Faults)
	small, _ := shrink.Plan(p, func(p *scenarios.Plan) bool {
		return len(p.Lasting) > 0 && p.Lasting[len(p.Lasting)-1] == clause
	}, 100_000)
	require.Equal(t, []fault.Clause{clause}, small.Lasting)
	require.Equal(t, scenarios.Size{Faults: 1}, small.Size())
}
