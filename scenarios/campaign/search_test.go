package campaign_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/search"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// A strategy that learns asks for the same runs whatever the number of workers, and they run alike.
func TestASearchIsTheSameOnAnyNumberOfWorkers(t *testing.T) {
	slowtest.LongOnly(t, "it takes 300 runs")
	digests := func(workers int) (all []string) {
		strategy, err := search.New(search.Portfolio, only(servers()), 1)
		require.NoError(t, err)
		crashes := 0
		err = campaign.Search(context.Background(), newPool(t, workers), strategy, nil, func(x search.Try, a worker.Answer) bool {
			all = append(all, x.By+" "+a.Outcome.Digest)
			require.NotEmpty(t, a.States)
			require.Positive(t, a.CPU)
			if x.By == search.Crashes {
				crashes++
			}
			return len(all) == 150
		})
		require.NoError(t, err)
		require.Positive(t, crashes, "a run was swept")
		return all
	}
	require.Equal(t, digests(1), digests(3))
}

// A scenario that is about a bug has it under every strategy, and once, also in plans that are made of others.
func TestASearchKeepsTheBugsOfItsScenario(t *testing.T) {
	s, runs := sighted(), 0
	s.Fix = func(p *scenarios.Plan) { p.Bugs = []string{"ack-before-sync"} }
	strategy, err := search.New(search.Guided, only(s), 1)
	require.NoError(t, err)
	require.NoError(t, campaign.Search(t.Context(), newPool(t, 2), strategy, []string{"syncs-not-woken"}, func(x search.Try, a worker.Answer) bool {
		require.Equal(t, []string{"ack-before-sync", "syncs-not-woken"}, x.Plan.Bugs)
		require.NotEmpty(t, a.Outcome.Findings())
		runs++
		return runs == 20
	}))
}
