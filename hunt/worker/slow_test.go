package worker

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

// slowCommand has a real process, and a run of it never ends.
func slowCommand(name string) *scenarios.Scenario {
	s := scenarios.Cluster(&scenarios.Service{Name: name, Roles: []scenarios.Role{{Name: "s", Count: 1, Command: &scenarios.Command{Args: []string{"sleep", "1000"}}}}},
		time.Second, time.Second)
	s.AtEnd = append(s.AtEnd, func(*history.End) { time.Sleep(time.Hour) })
	return s
}

func TestASlowRunOfRealProcessesIsUndecided(t *testing.T) {
	realproc.Need(t)
	slowtest.EndToEnd(t)
	t.Parallel()
	p, _ := fakePool(t, 1)
	mustRun(t, p, trial.New("servers", trial.Source{Seed: scenarios.Seed{Root: 1}}, 0))
	c := p.idle.take(nil)
	require.True(t, c.ready())
	c.patience = 2 * time.Second // only now, because a worker can be slow to start
	p.idle.put(c)
	out := mustRun(t, p, trial.New("slow command", trial.Source{Seed: scenarios.Seed{Root: 1}}, 0))
	require.Equal(t, outcome.Unknown, out.Verdict)
	require.Empty(t, out.Findings())
	require.Contains(t, out.Reason, "had not ended after 20s of real time")
}
