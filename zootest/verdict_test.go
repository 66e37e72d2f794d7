package zootest

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	world := World{Clients: 1, Duration: 3 * time.Second}
	victims = append(victims,
		testing.InternalTest{Name: "Reader", F: func(t *testing.T) { Hunt(t, world, readRoot) }},
		testing.InternalTest{Name: "Unconnected", F: func(t *testing.T) {
			Hunt(t, world, func(*Process) { <-make(chan bool) }, Accept("program-stuck", "it waits for a dead server"))
		}},
	)
}

// readRoot uses ZooKeeper and reports no lock.
func readRoot(p *Process) {
	conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
	if err != nil {
		return
	}
	defer conn.Close()
	for p.Running() {
		conn.Exists("/")
		time.Sleep(200 * time.Millisecond)
	}
}

func TestAProgramThatOnlyMakesRequestsPasses(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Reader$")
	require.True(t, passed, output)
	require.Regexp(t, `\b3 seeds passed`, output)
	require.NotContains(t, output, "probability above")
}

func TestAnAcceptedFindingDoesNotMakeAVacuousHuntPass(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Unconnected$")
	require.False(t, passed, output)
	require.Contains(t, output, "3 runs prove nothing: 3 tested nothing")
}

func TestAPlanWhoseFailureIsGoneIsFixedEvenIfItsRunIsVacuous(t *testing.T) {
	slowtest.ShortSeeds(t)
	p := scenario("Lazy", World{Clients: 1, Duration: 3 * time.Second}.orDefault(), nil).Draw(1)
	p.Faults = nil
	dir := keeping(t, "Lazy-1.json", &hunt.Repro{Version: hunt.ReproVersion, Signature: "test-failed: once", Plan: p})
	k := stateIn(t, dir, "^Lazy$", "")
	require.Equal(t, filepath.Join(kept, "Lazy-1.json"), k.File)
	require.Equal(t, hunt.Fixed, k.State, k.Says)
}
