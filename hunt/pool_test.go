package hunt_test

import (
	"context"
	"io"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// cancelingRunner ends the search during its first run.
type cancelingRunner struct{ cancel context.CancelFunc }

func (cancelingRunner) Size() int          { return 1 }
func (cancelingRunner) Abort()             {}
func (cancelingRunner) Aborted() bool      { return false }
func (cancelingRunner) Audits() bool       { return false }
func (cancelingRunner) Notices() io.Writer { return io.Discard }

func (r cancelingRunner) Carry(trial.Order) (trial.Result, error) {
	r.cancel()
	return trial.Result{Answer: trial.Answer{Outcome: &outcome.Outcome{}}}, nil
}

func TestACanceledSearchOfRealProcessesIsNoError(t *testing.T) {
	s := scenarios.Guests("processes", 3, 1, 4*time.Second, 10*time.Second, nil)
	s.Roles = []scenarios.Role{{Name: "client", Count: 1, Command: &scenarios.Command{Args: os.Args[:1]}}}
	strategy, err := search.New(search.Swarm, only(s), 1)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	require.NoError(t, hunt.Search(ctx, cancelingRunner{cancel}, strategy, nil, func(search.Try, trial.Answer) bool {
		t.Error("the interrupt may have reached the processes of that run")
		return true
	}))
}

func TestAnAuditQuotesTheFindingsThatDiffer(t *testing.T) {
	pool, name := newPool(t, 1), servers().Name
	pool.Notices = io.Discard
	reused := &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{{Signature: "one-holder: overlap"}}}}}
	_, err := pool.Lab.Runner(t.Context()).Audit(trial.New(name, trial.Source{Seed: scenarios.Seed{Root: 1}}, 0), reused)
	require.NoError(t, err)
	require.Contains(t, pool.Lab.Isolation(name).Reason, `("one-holder: overlap", then no finding)`)
}
