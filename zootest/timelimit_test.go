package zootest

import (
	"flag"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

func init() {
	victims = append(victims,
		testing.InternalTest{Name: "NearTimeout", F: huntNearTimeout},
		testing.InternalTest{Name: "SlowWorker", F: huntWithSlowWorker},
	)
}

// huntNearTimeout behaves as the last test of a package whose timeout is ten minutes. Hunts leave the last minute of that
// unused, which is ample even on a busy machine. Setting the flag does not move the real deadline.
func huntNearTimeout(t *testing.T) {
	if _, limited := t.Deadline(); limited {
		require.NoError(t, flag.Set("test.timeout", "10m"))
	}
	for _, name := range []string{"one", "two"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			Hunt(t, World{Servers: 1, Clients: 1, Duration: 3 * time.Second}, alone)
		})
	}
}

func huntWithSlowWorker(t *testing.T) {
	if os.Getenv(worker.Env) != "" {
		time.Sleep(time.Minute)
	}
	role := scenarios.Role{Name: "idle", Count: 1, Command: &Command{Args: []string{"sleep", "1000"}}}
	HuntScenario(t, scenarios.Cluster(&scenarios.Service{Name: "idle", Roles: []scenarios.Role{role}}, time.Second, time.Second))
}

func TestAHuntThatFinishesNoRunAsksForMoreTime(t *testing.T) {
	slowtest.Mark(t)
	realproc.Need(t)
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	passed, output := victim(t, t.TempDir(), "^SlowWorker$", "-zoobreak.seeds=", "-zoobreak.for=1ms")
	require.False(t, passed, output)
	require.Contains(t, output, "no run finished in time; raise -zoobreak.for")
	require.NotContains(t, output, "vacuous")
}
