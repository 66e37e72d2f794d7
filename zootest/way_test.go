package zootest

import (
	"expvar"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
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
		{Name: "HasItsOwnAddresses", F: func(t *testing.T) {
			Hunt(t, pair, func(p *Process) {
				if assert.True(t, isClient, "this stands for a dial that would leave the simulation") {
					readRoot(p)
				}
			})
		}},
		{Name: "RestartsFail", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				if p.Life() > 1 {
					panic("a second incarnation")
				}
				readRoot(p)
				idles(p)
			})
		}},
		{Name: "AsksForKills", F: func(t *testing.T) {
			Hunt(t, World{Servers: 1, Clients: 2, Kills: true}, func(p *Process) {
				assert.Equal(t, 1, p.Life())
				readRoot(p)
				idles(p)
			})
		}},
		{Name: "CountsHolders", F: func(t *testing.T) {
			var holders atomic.Int32
			Hunt(t, pair, func(p *Process) {
				defer holders.Add(-1)
				assert.EqualValues(t, 1, holders.Add(1))
				readRoot(p)
				idles(p)
			})
		}},
		{Name: "HasAStandIn", F: func(t *testing.T) {
			table := newStandIn()
			Hunt(t, World{Servers: 1, Clients: 1}, func(p *Process) {
				assert.GreaterOrEqual(t, table.next(), p.Life())
				readRoot(p)
				idles(p)
			})
		}},
		{Name: "SharesInALaterLife", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				if p.Life() > 1 {
					Shared[int](p)
				}
				readRoot(p)
				idles(p)
			})
		}},
		{Name: "HasTwoWrongAssertions", F: func(t *testing.T) {
			Hunt(t, World{Servers: 1, Clients: 1}, func(p *Process) {
				readRoot(p)
				if p.Life() > 1 {
					t.Error("after a restart")
				} else if idles(p); p.Elapsed() > time.Minute {
					t.Error("after a long fault")
				}
			})
		}},
		{Name: "AsksForKillsInACluster", F: func(t *testing.T) {
			c := dialing("db1:80")
			c.ClientKills = true
			HuntCluster(t, c)
		}},
		{Name: "LastsOneSecond", F: func(t *testing.T) { Hunt(t, World{Clients: 1, Duration: time.Second}, readRoot) }},
		{Name: "RegistersTwice", F: func(t *testing.T) {
			Hunt(t, pair, func(p *Process) {
				expvar.NewInt("requests")
				readRoot(p)
			})
		}},
		{Name: "SpinsBeside", F: func(t *testing.T) {
			Hunt(t, World{Servers: 1, Clients: 1}, func(p *Process) {
				closed := make(chan int)
				close(closed)
				go followClosed(closed)
				readRoot(p)
				idles(p)
			}, asProcesses)
		}},
	}...)
}

func TestAFailureOfClientsThatNeverDialStands(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"OnlyNamesServers", "NamesServersAndShares"} {
		dir := t.TempDir()
		output := withoutFaults(t, dir, name, false)
		require.Regexp(t, `test-failed \[bug\].*a true failure`, output)
		require.NotContains(t, output, asProcessesOnly)
		plans := files(t, filepath.Join(dir, kept, "*.json"))
		require.Len(t, plans, 1)
		require.False(t, isOfProcesses(t, plans[0]))
	}
}

func TestClientsThatConnectOnlyAsProcessesRunSo(t *testing.T) {
	withoutCopy(t)
	require.Contains(t, withoutFaults(t, t.TempDir(), "HasItsOwnAddresses", true), "dials by itself")
}

// inOneProcess leaves a test no choice, so it has no first runs.
const inOneProcess = "-zoobreak.processes=false"

const asProcessesOnly = "each client runs in a process of its own"

type standIn struct{ rows int }

func newStandIn() *standIn { return &standIn{} }

func (s *standIn) next() int {
	s.rows++
	return s.rows
}

func followClosed(events chan int) {
	for {
		<-events
	}
}

func isOfProcesses(t *testing.T, plan string) bool {
	r, err := hunt.LoadRepro(plan)
	require.NoError(t, err)
	were, _ := r.Processes()
	return were
}

// withStrongSeeds hunts a victim under plain go test, with the faults that users get.
func withStrongSeeds(t *testing.T, dir, name string, passes bool, args ...string) string {
	t.Helper()
	realproc.Need(t)
	slowtest.Mark(t)
	passed, output := victim(t, dir, "^"+name+"$", append([]string{"-zoobreak.without=", "-zoobreak.seeds=1..2", "-zoobreak.shrink=0"}, args...)...)
	require.Equal(t, passes, passed, output)
	return output
}

func TestStrongSeedsRestartClientsAndTheirPlansReplay(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	require.Contains(t, withStrongSeeds(t, dir, "RestartsFail", false), "a second incarnation")
	plan := files(t, filepath.Join(dir, kept, "*.json"))[0]
	require.False(t, isOfProcesses(t, plan))
	for _, args := range [][]string{{"-zoobreak.seeds=0"}, {"-zoobreak.plan=" + plan}} {
		_, output := victim(t, dir, "^RestartsFail$", args...)
		require.Regexp(t, `(?s)a second incarnation.*zoobreak.tier B`, output)
	}
	withStrongSeeds(t, t.TempDir(), "RestartsFail", true, "-zoobreak.without=kills")
	withStrongSeeds(t, t.TempDir(), "RestartsFail", true, "-zoobreak.expect=guest-panic")
}

func TestStrongSeedsFitAWorldThatIsShorterThanAStart(t *testing.T) {
	t.Parallel()
	withStrongSeeds(t, t.TempDir(), "LastsOneSecond", true, "-zoobreak.seeds=101..108")
}

func TestKillsThatATestAsksForAreNotDropped(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	realproc.Need(t)
	slowtest.Mark(t)
	passed, output := victim(t, t.TempDir(), "^AsksForKills$", "-zoobreak.seeds=1..20", "-zoobreak.shrink=0")
	require.False(t, passed, output)
	require.Contains(t, output, "test-failed [bug]")
}

func TestWhatClientsShareIsNeitherBlindNorMisleading(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `(?s)test-failed \[bug\].*zoobreak.tier B`, withStrongSeeds(t, t.TempDir(), "CountsHolders", false, "-zoobreak.seeds=1..1"))
	for _, name := range []string{"HasAStandIn", "SharesMemory", "SharesInALaterLife"} {
		require.NotRegexp(t, `Not tested: restarts|process of its own`, withStrongSeeds(t, t.TempDir(), name, true), name)
	}
}

func TestPackageStateThatPanicsMakesClientsProcesses(t *testing.T) {
	t.Parallel()
	require.Regexp(t, asProcessesOnly+`(?s:.*)1 seed passed`, withoutFaults(t, t.TempDir(), "RegistersTwice", true))
	require.NotContains(t, withoutFaults(t, t.TempDir(), "Panicking", false), asProcessesOnly)
}

func TestAGoroutineThatSpinsInAProcessIsNamed(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	require.Regexp(t, `busy-loop \[bug\].*followClosed`, withoutFaults(t, t.TempDir(), "SpinsBeside", false))
}

func TestEachFailingAssertionHasAnEntryAndAPlan(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	output := withStrongSeeds(t, dir, "HasTwoWrongAssertions", false)
	require.Contains(t, output, "after a restart")
	require.Contains(t, output, "after a long fault")
	require.Len(t, files(t, filepath.Join(dir, kept, "*.json")), 2)
}
