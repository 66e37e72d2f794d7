package zootest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// failsAfterAPause notices only a pause of two seconds.
func failsAfterAPause(t *testing.T) {
	Hunt(t, World{Clients: 1}, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Exists("/")
			for p.Running() {
				before := time.Now()
				time.Sleep(100 * time.Millisecond)
				if time.Since(before).Round(time.Second) == 2*time.Second {
					t.Error("it has overslept")
				}
			}
		})
	})
}

func init() {
	withDisk := func(options ...Option) func(*testing.T) {
		return func(t *testing.T) {
			HuntCluster(t, Cluster{Servers: []Role{{Name: "store", Count: 1, Disk: true, Run: idles}}}, options...)
		}
	}
	victims = append(victims,
		testing.InternalTest{Name: "HasADisk", F: withDisk()},
		testing.InternalTest{Name: "HasADiskAndExpects", F: withDisk(Expect("test-failed"))},
		testing.InternalTest{Name: "HasADiskAndAccepts", F: withDisk(Accept("toolchain-limit: Disk", "another job has Go"))},
		testing.InternalTest{Name: "Oversleeps", F: failsAfterAPause},
	)
}

// withoutCopy takes the go command and the cache from the victims of a test.
func withoutCopy(t *testing.T) {
	if guest.Exact {
		t.Skip("this binary needs no copy")
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("PATH", "")
	t.Setenv(self.TierEnv, "")
}

func TestWithoutACopyClientsAreProcessesWhereTheyCan(t *testing.T) {
	withoutCopy(t)
	require.Regexp(t, `(?s)there is no deterministic copy.*a second incarnation`, withStrongSeeds(t, t.TempDir(), "RestartsFail", false))

	output := withStrongSeeds(t, t.TempDir(), "HasAStandIn", false)
	require.Regexp(t, `no verdict: the test runs without kills, pauses, because there is no deterministic copy`, output)
	withStrongSeeds(t, t.TempDir(), "HasAStandIn", true, "-zoobreak.without=kills,pauses")
	withStrongSeeds(t, t.TempDir(), "HasAStandIn", true, "-zoobreak.accept=toolchain-limit")
}

func TestAClusterHasNoVerdictWithoutTheFaultsThatItAsksFor(t *testing.T) {
	passed, output := victim(t, t.TempDir(), "^AsksForKillsInACluster$", "-zoobreak.seeds=1..2")
	require.True(t, passed, output)
	withoutCopy(t)
	requireNoVerdict(t, "^AsksForKillsInACluster$", "the test runs without kills")
}

func TestAClusterWithADiskHasNoVerdictWithoutACopy(t *testing.T) {
	withoutCopy(t)
	requireNoVerdict(t, "^HasADisk$", "no role can have a Disk")
	requireNoVerdict(t, "^HasADiskAndExpects$", "no role can have a Disk")
	for _, args := range [][]string{{"^HasADiskAndAccepts$"}, {"^HasADisk$", "-zoobreak.accept=toolchain-limit"}} {
		passed, output := victim(t, t.TempDir(), args[0], args[1:]...)
		require.True(t, passed, output)
		require.Contains(t, output, "--- SKIP")
	}
}

func TestAPlanWithAPauseIsNotDroppedWithoutACopy(t *testing.T) {
	slowtest.ShortSeeds(t)
	withoutCopy(t)
	realproc.Need(t)
	dir := t.TempDir()
	p := scenario("Oversleeps", World{Clients: 1}.orDefault(), idles).Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.Pause, Who: fault.Client(1), At: clock.Span(time.Second), For: clock.Span(2 * time.Second)}}
	require.NoError(t, os.MkdirAll(filepath.Join(dir, kept), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, kept, "Oversleeps-1.json"), (&hunt.Repro{Version: 1, Tier: "B", Plan: p}).JSON(), 0o666))

	passed, output := victim(t, dir, "^Oversleeps$", "-zoobreak.seeds=0")
	require.False(t, passed, output)
	require.Contains(t, output, "it has overslept", "the plan runs as processes")

	passed, output = victim(t, dir, "^Oversleeps$", "-zoobreak.seeds=1..1", "-zoobreak.processes=false")
	require.False(t, passed, output)
	require.Regexp(t, `no verdict: the saved plan \S*Oversleeps-1.json .* was not run`, output)
}
