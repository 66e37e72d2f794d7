package zootest

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	pair := World{Servers: 1, Clients: 2, Duration: 3 * time.Second}
	victims = append(victims, []testing.InternalTest{
		{Name: "OnlyNamesServers", F: func(t *testing.T) {
			Hunt(t, pair, func(p *Process) {
				p.Printf("%v", p.Servers())
				if p.Index() == 2 {
					t.Error("a true failure")
				}
			})
		}},
		{Name: "NamesServersAndShares", F: func(t *testing.T) {
			Hunt(t, pair, func(p *Process) {
				p.Printf("%v", p.Servers())
				_ = p.Effect("row", func() error {
					rows := Shared[int](p)
					if *rows++; *rows > 1 {
						t.Error("a true failure")
					}
					return nil
				})
			})
		}},
		{Name: "SkipsWithoutAServer", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				conn := dialsByItself(p)
				defer conn.Close()
				if _, _, err := conn.Exists("/"); err != nil {
					t.Skip("no server")
				}
			})
		}},
	}...)
}

func TestAFailureOfClientsThatNeverDialStands(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"OnlyNamesServers", "NamesServersAndShares"} {
		dir := t.TempDir()
		output := withoutFaults(t, dir, name, false)
		require.Regexp(t, `test-failed \[bug\].*a true failure`, output)
		require.NotContains(t, output, "The hunt continues")
		plans := files(t, filepath.Join(dir, kept, "*.json"))
		require.Len(t, plans, 1)
		require.False(t, isOfProcesses(plans[0]))
	}
}

func TestASkippedTestDoesNotContinueAsProcesses(t *testing.T) {
	slowtest.Mark(t)
	if !netns.Enter(t) { // in one process, the library dials the real network
		return
	}
	require.Contains(t, withoutFaults(t, t.TempDir(), "SkipsWithoutAServer", true), "--- SKIP")
}

func TestASecondHuntRemovesNoPlanThatWasThere(t *testing.T) {
	realproc.Need(t)
	slowtest.Mark(t)
	if !netns.Enter(t) {
		return
	}
	dir := t.TempDir()
	hunt := func(args ...string) (plans []string, output string) {
		_, output = victim(t, dir, "^DialsByItself$", append(args, "-zoobreak.seeds=", "-zoobreak.seed=1", "-zoobreak.shrink=0")...)
		return files(t, filepath.Join(dir, kept, "*.json")), output
	}
	before, output := hunt("-zoobreak.processes=false")
	require.Len(t, before, 1, output)
	after, output := hunt()
	require.Contains(t, output, "The hunt continues")
	require.Subset(t, after, before)
}
