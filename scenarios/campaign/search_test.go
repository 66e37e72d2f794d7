package campaign_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/slow"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/search"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// A strategy that learns asks for the same runs whatever the number of workers, and they run alike.
func TestASearchIsTheSameOnAnyNumberOfWorkers(t *testing.T) {
	slow.Test(t)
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
			return len(all) == 60
		})
		require.NoError(t, err)
		require.Positive(t, crashes, "a run was swept")
		return all
	}
	require.Equal(t, digests(1), digests(3))
}
