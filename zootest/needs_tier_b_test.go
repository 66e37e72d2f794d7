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
		testing.InternalTest{Name: "HasADiskAndAccepts", F: withDisk(Accept("toolchain-limit: Disk", "another job has zoobreak test"))},
		testing.InternalTest{Name: "Oversleeps", F: failsAfterAPause},
	)
}

func TestAClusterWithADiskHasNoVerdictInTierA(t *testing.T) {
	if guest.Exact {
		t.Skip("tier B runs that cluster")
	}
	t.Parallel()
	requireNoVerdict(t, "^HasADisk$", "a role has a Disk")
	requireNoVerdict(t, "^HasADiskAndExpects$", "a role has a Disk")
	for _, args := range [][]string{{"^HasADiskAndAccepts$"}, {"^HasADisk$", "-zoobreak.accept=toolchain-limit"}} {
		passed, output := victim(t, t.TempDir(), args[0], args[1:]...)
		require.True(t, passed, output)
		require.Contains(t, output, "--- SKIP")
	}
}

func TestAPlanOfTierBIsNotDropped(t *testing.T) {
	slowtest.ShortSeeds(t)
	if guest.Exact {
		t.Skip("tier B runs that plan as it was found")
	}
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
	require.Regexp(t, `no verdict: the saved plan \S*Oversleeps-1.json was not run`, output)
}
